package org.candour.web.common.savedforms;

/** A question and its answer, as a page words them. */
public record ShownAnswer(String label, String answer) {}
