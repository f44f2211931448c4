package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/** An event that schedules, extends or completes a step. */
public sealed interface ProgressEvent extends StepEvent {
  /**
   * A notice was sent by email. The step is complete once the email has gone to every recipient.
   *
   * @param to the recipients
   */
  @Stored("notice-sent")
  record NoticeSent(String review, String step, Set<PersonId> to) implements ProgressEvent {
    public NoticeSent {
      to = Set.copyOf(to);
    }
  }

  /**
   * A duty was completed.
   *
   * @param agency the agency that owed it, if each involved agency owes one
   * @param answer the outcome, if the framework lists outcomes (a return, nothing held, not
   *     involved)
   * @param writtenBy the author, if a colleague had to approve and submit it
   * @param notice the sequence number of the entry that sent it, for an emailed notice
   */
  @Stored("step-done")
  record StepDone(
      String review,
      String step,
      Optional<String> agency,
      Optional<String> answer,
      Map<String, Value> answers,
      Optional<PersonId> writtenBy,
      Optional<Long> notice)
      implements ProgressEvent {
    public StepDone {
      answers = Map.copyOf(answers);
    }

    /**
     * Creates the event for a notice emailed to all its recipients by the entry with this sequence
     * number.
     */
    public static StepDone byMail(String review, String step, long notice) {
      return new StepDone(
          review,
          step,
          Optional.empty(),
          Optional.empty(),
          Map.of(),
          Optional.empty(),
          Optional.of(notice));
    }

    /** Creates the event for a duty that needed no approval. */
    public StepDone(
        String review,
        String step,
        Optional<String> agency,
        Optional<String> answer,
        Map<String, Value> answers) {
      this(review, step, agency, answer, answers, Optional.empty(), Optional.empty());
    }
  }

  /** A meeting was scheduled to make a decision. The date may be in the future. */
  @Stored("sitting-planned")
  record DecisionScheduled(
      String review,
      String step,
      String body,
      String meeting,
      String item,
      EventTime on,
      Map<String, Value> answers)
      implements ProgressEvent {
    public DecisionScheduled {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * The pack was sent for the meeting that is to take a step. It is recorded only if sending it
   * completes no duty, which would say the same.
   */
  @Stored("pack-sent")
  record PackSent(String review, String step, String meeting) implements ProgressEvent {}

  /** A date was planned for a step, possibly in the future. The latest plan applies. */
  @Stored("day-planned")
  record StepDatePlanned(String review, String step, EventTime on) implements ProgressEvent {}

  /** A deadline was extended to the end of this day. */
  @Stored("extended")
  record DeadlineExtended(
      String review, String step, String rule, LocalDate until, Map<String, Value> answers)
      implements ProgressEvent {
    public DeadlineExtended {
      answers = Map.copyOf(answers);
    }
  }

  /** Ends a decision's place at a meeting, so that it needs another. */
  sealed interface BookingEnded extends ProgressEvent {
    String meeting();

    String item();
  }

  /** The meeting was held, and left this decision for another. Its booking still counts as made. */
  @Stored("sitting-deferred")
  record DecisionDeferred(String review, String step, String body, String meeting, String item)
      implements BookingEnded {}

  /** A meeting scheduled for this decision will no longer take it, which cancels the plan. */
  @Stored("sitting-called-off")
  record DecisionUnscheduled(String review, String step, String body, String meeting, String item)
      implements BookingEnded {}
}
