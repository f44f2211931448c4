package org.candour.web.people;

import java.util.List;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the stages of an appointment: role and dates, declarations, and preview.
 *
 * @param invites whether the person is new and is invited by it
 * @param address a new person's email address, without any display name that was pasted with it
 * @param questions the declarations that the framework requires for the role
 * @param madeBy who makes this appointment, if not the business unit; otherwise empty
 * @param lines all the answers, for checking
 */
public record AppointmentPage(
    String name,
    String personId,
    boolean invites,
    String address,
    String action,
    String back,
    Choices choices,
    List<Question> questions,
    String madeBy,
    List<AnswerLine> lines) {
  /** What the first stage offers. */
  public record Choices(List<Pick> matchingRoles, List<Pick> roles, List<Pick> agencies) {}
}
