package org.candour.application.common.store.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * A task that can be done now. A step that several agencies owe has a row for each.
 *
 * @param review empty for a duty of the case itself
 * @param responsibleParty the code of its owner
 * @param priority the position of its step among the review's tasks when projected, from 0
 * @param target whether the due date is only a target
 * @param waitingSince the day on which it could first be done
 */
public record OpenTaskRow(
    String review,
    String step,
    String responsibleParty,
    Kind kind,
    int priority,
    String name,
    Optional<Instant> dueAt,
    boolean target,
    LocalDate waitingSince) {

  /** What a task involves. */
  public enum Kind {
    /** An agency's return. */
    RETURN,
    /** An endorsement, or a decision by one person. */
    APPROVAL,
    /** A decision that a body takes at a meeting. */
    MEETING,
    OTHER
  }

  public boolean isOverdue(Instant now) {
    return !target && dueAt.filter(due -> !now.isBefore(due)).isPresent();
  }
}
