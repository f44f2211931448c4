package org.candour.engine.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.candour.domain.journal.LearningEvent;
import org.candour.engine.publication.ReleaseStatus;

/**
 * A release that was sent to every agency.
 *
 * @param sentOn the day of its first edition
 * @param briefings the confirmations, by agency
 */
public record Bulletin(
    LocalDate sentOn,
    int editions,
    ReleaseStatus.Edition edition,
    List<String> agencies,
    Map<String, LearningEvent.LearningShared> briefings) {
  /** How many days an agency is given to brief its staff, after a bulletin or a learning event. */
  static final int DAYS_TO_BRIEF = 28;

  /** Returns the target date for each agency's confirmation. */
  public LocalDate replyBy() {
    return sentOn.plusDays(DAYS_TO_BRIEF);
  }

  public String id() {
    return edition.event().release();
  }

  public String review() {
    return edition.event().review();
  }

  /** Whether an agency has yet to confirm that it has briefed its staff. */
  public boolean awaits(String agency) {
    return agencies.contains(agency) && !briefings.containsKey(agency);
  }
}
