package org.candour.web.meetings.minutes;

import org.candour.web.common.form.ErrorSummary;

/**
 * View model of the form that edits one section of the minutes.
 *
 * @param action the form's target URL
 * @param back the URL of the minutes
 * @param text the section's notes
 * @param seen a fingerprint of the text when the page was rendered, for optimistic locking
 * @param meanwhile what a colleague has written since then; empty if nothing
 */
public record MinutesPartPage(
    String minutes,
    MinutesPage.Part part,
    String action,
    String back,
    String text,
    String seen,
    String meanwhile,
    String error,
    ErrorSummary errors) {}
