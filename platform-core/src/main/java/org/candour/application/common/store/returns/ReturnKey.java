package org.candour.application.common.store.returns;

/**
 * Identifies the return that one agency owes in one step.
 *
 * @param subject the case id
 */
public record ReturnKey(String subject, String review, String step, String agency) {}
