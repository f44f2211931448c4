package org.candour.application.reporting.periodreports;

/**
 * Identifies a report on a period, whether or not it has been started.
 *
 * @param type the id of its type of matter
 * @param period its first month, such as {@code 2026-04}
 */
public record ReportKey(String type, String period) {}
