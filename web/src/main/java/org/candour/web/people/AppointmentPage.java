package org.candour.web.people;

import java.util.List;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the stages of an appointment: role and dates, declarations, and preview.
 *
 * @param invites whether the person is new and is invited by it
 * @param address a new person's work email address
 * @param typed the role search text
 * @param found the matching roles
 * @param choices all roles
 * @param questions the declarations that the framework requires for the role
 * @param madeBy who makes this appointment, if not the business unit; otherwise empty
 * @param lines all the answers, for checking
 */
public record AppointmentPage(
    String name,
    String who,
    boolean invites,
    String address,
    String telephone,
    String action,
    String back,
    String typed,
    List<Pick> found,
    List<Pick> choices,
    List<Pick> agencies,
    Parts from,
    Parts until,
    List<Question> questions,
    String madeBy,
    List<AnswerLine> lines,
    List<HiddenField> carried,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {}
