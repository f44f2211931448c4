package org.candour.web.common;

/** A link to one task, with a sentence that explains it. */
public record OptionCard(String title, String description, String href) {}
