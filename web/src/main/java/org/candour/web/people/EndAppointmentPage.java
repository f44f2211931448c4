package org.candour.web.people;

import java.util.List;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the form and preview for ending an appointment.
 *
 * @param left the work and seats left uncovered once it has ended
 * @param when {@code now}, {@code day}, or empty until chosen
 */
public record EndAppointmentPage(
    String name,
    String what,
    String action,
    String back,
    String when,
    Parts until,
    List<Pick> because,
    String reason,
    List<AnswerLine> lines,
    UncoveredWorkSection left,
    List<HiddenField> carried,
    String key,
    ErrorSummary errors) {}
