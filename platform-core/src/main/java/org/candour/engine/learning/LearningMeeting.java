package org.candour.engine.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.LearningEvent;

/**
 * A learning event. Agencies are invited, rather than people.
 *
 * @param attendees who each agency said would come
 * @param attended the agencies that came; empty until attendance is recorded
 * @param briefings the confirmations that the learning was passed on, by agency
 */
public record LearningMeeting(
    LearningEvent.LearningMeetingArranged details,
    boolean cancelled,
    Map<String, LearningEvent.AttendeeNamed> attendees,
    Optional<List<String>> attended,
    Map<String, LearningEvent.LearningShared> briefings) {
  public String id() {
    return details.meeting();
  }

  public String review() {
    return details.review();
  }

  public String title() {
    return details.textOf(LearningEvent.TITLE);
  }

  public List<String> agencies() {
    return details.agencies();
  }

  /** Whether it has been neither held nor cancelled. */
  public boolean isPlanned() {
    return !cancelled && attended.isEmpty();
  }

  public boolean wasMissedBy(String agency) {
    return agencies().contains(agency)
        && attended.filter(came -> !came.contains(agency)).isPresent();
  }

  /** Whether an agency has yet to name its attendee or, afterwards, to pass on the learning. */
  public boolean awaits(String agency) {
    return !cancelled
        && agencies().contains(agency)
        && !(isPlanned() ? attendees : briefings).containsKey(agency);
  }

  /** Returns the target date for naming an attendee or, afterwards, for passing on the learning. */
  public LocalDate replyBy() {
    return details.startsAt().day().plusDays(isPlanned() ? 0 : Bulletin.DAYS_TO_BRIEF);
  }
}
