package org.candour.web.people;

import java.util.List;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.Line;
import org.candour.web.form.Question.Parts;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted.Carried;

/**
 * View model of the form and preview for ending an appointment.
 *
 * @param left the work and seats left uncovered once it has ended
 * @param when {@code now}, {@code day}, or empty until chosen
 */
public record EndPage(
    String name,
    String what,
    String action,
    String back,
    String when,
    Parts until,
    List<Pick> because,
    String reason,
    List<Line> lines,
    LeftPart left,
    List<Carried> carried,
    String key,
    ErrorSummary wrong) {}
