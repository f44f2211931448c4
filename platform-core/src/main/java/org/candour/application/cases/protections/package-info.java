/**
 * Shows the business unit a case's protections, and lets it keep one, lift one or allow a phrase.
 *
 * <p>Suppose that a mother's address is hidden, so a note that says "Quince Lane Primary rang"
 * loses the name of the street. The business unit gets a task, and allows that phrase:
 *
 * <pre>{@code
 * ProtectionKey address = ProtectionKey.address("relative-1");
 * protections.execute(
 *     manager,
 *     reference,
 *     new AllowPhrase(address, "Quince Lane", "It names a school."),
 *     CommandOptions.now());
 * }</pre>
 *
 * <p>{@link org.candour.engine.protections} explains what a protection is, and how it is copied.
 */
@NullMarked
package org.candour.application.cases.protections;

import org.jspecify.annotations.NullMarked;
