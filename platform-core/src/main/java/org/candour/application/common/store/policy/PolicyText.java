package org.candour.application.common.store.policy;

/**
 * The source text of a policy, with its examples.
 *
 * @param examples a separate document; empty if there is none
 */
public record PolicyText(String text, String examples) {}
