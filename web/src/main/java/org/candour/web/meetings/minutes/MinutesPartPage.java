package org.candour.web.meetings.minutes;

/**
 * View model of the form that edits one section of the minutes.
 *
 * @param action the form's target URL
 * @param back the URL of the minutes
 * @param meanwhile what a colleague has written since the form was opened; empty if nothing
 */
public record MinutesPartPage(
    String minutes, MinutesPage.Part part, String action, String back, String meanwhile) {}
