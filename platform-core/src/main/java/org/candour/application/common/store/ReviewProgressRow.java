package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.engine.assessment.Delay;
import org.candour.engine.progress.ClockSnapshot;

/**
 * The projected progress of one review. All its text comes from the framework.
 *
 * @param urgentAt the earliest of its due dates; far in the future if it has none
 * @param stage the name of the current stage; empty if there is none
 * @param outcome the id of the option decided; empty until there is a decision
 * @param returnsRequested the number of agencies in the latest request for returns
 * @param phaseName the API's phase, which no page shows; empty if it has none
 * @param nationalDue the national date of a late referral, while it is earlier than the clock's
 * @param returnsOutside whether returns were collected before the review was added to the service
 * @param name what its full readers call it; empty if an earlier release wrote the row
 */
public record ReviewProgressRow(
    String review,
    String type,
    Phase phase,
    Instant urgentAt,
    String stage,
    String outcome,
    String outcomeName,
    int returnsRequested,
    int returnsReceived,
    Optional<ClockSnapshot> clock,
    String phaseName,
    Optional<LocalDate> nationalDue,
    boolean returnsOutside,
    Optional<Delay> delay,
    String name) {

  /**
   * The broad position of a review. The home page ranks each phase separately, so that long-overdue
   * tasks cannot crowd out a decision that is due this week.
   */
  public enum Phase {
    /** Undecided, or still on a clock that counts days. */
    INITIAL,
    /** Decided, with steps outstanding. */
    FOLLOW_UP,
    COMPLETED
  }

  /** Returns the stage as a list shows it. */
  public String stageLabel() {
    if (!stage.isEmpty()) {
      return stage;
    }
    if (phase == Phase.COMPLETED) {
      return "Completed";
    }
    return outcome.isEmpty() ? "In progress" : "Decided";
  }

  /** Returns what a list calls the review: its name, or else that of its type. */
  public String nameOr(String typeName) {
    return name.isEmpty() ? typeName : name;
  }
}
