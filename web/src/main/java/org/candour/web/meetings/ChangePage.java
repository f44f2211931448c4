package org.candour.web.meetings;

import java.util.List;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.TermsFields;

/**
 * View model of the page that reschedules or cancels a meeting.
 *
 * @param moves whether it is being rescheduled
 * @param items the undecided agenda items, which the change also affects
 */
public record ChangePage(
    boolean moves,
    String title,
    String meeting,
    String action,
    String back,
    List<String> items,
    Parts starts,
    String startsError,
    ProposedDay proposed,
    String reason,
    String reasonError,
    TermsFields manner,
    ErrorSummary wrong) {}
