package org.candour.web.meetings;

import java.util.List;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question.Parts;

/**
 * View model of the page that reschedules or cancels a meeting.
 *
 * @param moves whether it is being rescheduled
 * @param items the undecided agenda items, which the change also affects
 */
public record MeetingChangePage(
    boolean moves,
    String title,
    String meeting,
    String action,
    String back,
    List<String> items,
    Parts starts,
    String startsError,
    MeetingDateWarnings proposed,
    String reason,
    String reasonError,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
