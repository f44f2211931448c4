package org.candour.application.reporting.figures;

/** The count of a measure for the whole partnership. */
public record Total(Measure measure, int count) {}
