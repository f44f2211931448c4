package org.candour.web.meetings;

import java.util.List;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.Question.Parts;

/**
 * View model of the form that sets the meeting for a decision.
 *
 * @param settles whether the body settles a disagreement between the decision makers
 * @param challenges the scrutineer's unanswered challenges in the case
 * @param limits the deadlines for the decision and how they were calculated
 */
public record AgendaPage(
    String reference,
    String caseTitle,
    String action,
    String back,
    String step,
    String body,
    boolean settles,
    List<String> limits,
    List<Meeting> meetings,
    boolean called,
    Parts starts,
    String startsError,
    MeetingDateWarnings proposed,
    List<ChallengeView> challenges,
    boolean remote,
    MeetingDetailsFields details,
    String meetingError,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {
  /**
   * A meeting that is already scheduled.
   *
   * @param notes warnings about its date for this decision
   */
  public record Meeting(String value, String label, boolean picked, List<String> notes) {}
}
