package org.candour.web.meetings;

import java.util.List;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/** View model of the form that schedules a meeting. */
public record ScheduleMeetingPage(
    List<Pick> bodies,
    String bodyError,
    Parts starts,
    String startsError,
    MeetingDateWarnings proposed,
    boolean remote,
    MeetingDetailsFields details,
    String key,
    ErrorSummary errors) {}
