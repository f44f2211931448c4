package org.candour.web.meetings;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.web.common.challenges.ChallengeList;

/**
 * View model of the form that sets the meeting for a decision.
 *
 * @param settles whether the body settles a disagreement between the decision makers
 * @param challenges the scrutineer's unanswered challenges in the case
 * @param limits the deadlines for the decision and how they were calculated
 * @param joint the other reviews of the case that await the same meeting
 */
public record AgendaPage(
    String caseTitle,
    String action,
    String back,
    String step,
    String body,
    boolean settles,
    List<String> limits,
    List<Meeting> meetings,
    MeetingDateWarnings proposed,
    ChallengeList challenges,
    MeetingDetailsFields details,
    List<Option> joint) {
  /**
   * A meeting that is already scheduled.
   *
   * @param notes warnings about its date for this decision
   */
  public record Meeting(String value, String label, String notes) {}
}
