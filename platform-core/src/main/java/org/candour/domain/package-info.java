/**
 * The domain model: the values that a framework is made of, and the events of the journal. It
 * imports only {@code java.*}.
 */
@NullMarked
package org.candour.domain;

import org.jspecify.annotations.NullMarked;
