/**
 * What a case protects: restricted answers, hidden addresses, and the places where either is
 * repeated.
 *
 * <p>No table lists a case's protections. {@code ProtectionFinder} derives them from the entries
 * that set them, and gives each a {@code ProtectionKey}. The types of key say what sets and lifts
 * each kind. Lifting a protection records the same event, whichever page it is lifted on.
 *
 * <p>A protection is a <em>copy</em> if the service set it, because a related record has the same
 * protection. The classes that make copies are the <em>carriers</em>, in {@code
 * application.cases.carriers}. A {@code ProtectionCarried} entry records each source of a copy.
 * Only a person can lift a copy, and {@code ProtectionReviewed} records each person's decision.
 */
@NullMarked
package org.candour.engine.protections;

import org.jspecify.annotations.NullMarked;
