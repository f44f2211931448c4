package org.candour.application.common.store.policy;

/**
 * A sentence that differs between two policy texts.
 *
 * @param chapter its topic
 * @param was the old sentence; empty if it was added
 * @param is the new sentence; empty if it was removed
 */
public record ChangedSentence(String chapter, String was, String is) {}
