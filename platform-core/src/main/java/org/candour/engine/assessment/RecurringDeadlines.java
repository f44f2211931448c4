package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.Recurrence;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Calculates the deadlines of a recurring duty: the missed occurrences, and the one that is owed.
 * The first to pass stays overdue until the duty is done, so time alone never moves the due date.
 */
record RecurringDeadlines(
    ReviewJournalIndex review,
    TimeLimitCalculator clock,
    Function<String, StepStatus> steps,
    Instant about) {

  List<StepDeadline> of(TimeLimitShape.Again again, StepStatus status, StepDeadline due) {
    return clock
        .anchors()
        .apply(again.anchor())
        .map(at -> of(again, status, at.when(), due))
        .orElse(List.of(due));
  }

  private List<StepDeadline> of(
      TimeLimitShape.Again again, StepStatus status, EventTime first, StepDeadline due) {
    List<EventTime> done = review.done(status.step().id());
    Recurrence.Occurrences rounds =
        again.recurrence().on(cutOff(again, status), first, done, clock.calendar());
    List<DeadlineCalculation> missed = rounds.missed().stream().filter(this::isOnRecord).toList();
    boolean ended = status.state() == State.MET;
    Optional<DeadlineCalculation> overdue =
        missed.stream().filter(on -> !ended && done.stream().noneMatch(on::isLate)).findFirst();
    List<StepDeadline> all = new ArrayList<>();
    for (DeadlineCalculation on : missed) {
      all.add(
          overdue.equals(Optional.of(on))
              ? at(due, on, state(due, on), on.displayText() + ". ")
              : at(due, on, StepDeadline.State.MISSED, "Missed: " + on.displayText() + ". "));
    }
    if (!ended && overdue.isEmpty()) {
      DeadlineCalculation soonest = rounds.soonest();
      String message =
          (rounds.due().isPresent() ? "" : "Up to date. Next due: ") + soonest.displayText();
      all.add(at(due, soonest, state(due, soonest), message + ". "));
    }
    return all;
  }

  /** Nothing is known of the repeats that fell due before a review was added to the service. */
  private boolean isOnRecord(DeadlineCalculation repeat) {
    return !review.opening().isOutside()
        || !repeat.isLate(review.opening().entry().metadata().recorded());
  }

  /** No occurrences are missed after the step that ends the recurrence. */
  private EventTime cutOff(TimeLimitShape.Again again, StepStatus status) {
    return again
        .until()
        .flatMap(id -> steps.apply(id).met())
        .or(() -> status.met().filter(last -> status.state() == State.MET))
        .orElse(new AtInstant(about));
  }

  private StepDeadline.State state(StepDeadline due, DeadlineCalculation on) {
    return on.isLate(about) && !due.target() ? StepDeadline.State.OVERDUE : StepDeadline.State.OPEN;
  }

  private static StepDeadline at(
      StepDeadline due, DeadlineCalculation on, StepDeadline.State state, String message) {
    return new StepDeadline(
        due.requirement(),
        StepDeadline.Party.of(due.responsibleParty(), due.responsiblePartyName()),
        new StepDeadline.Basis(
            Optional.of(on),
            due.opens(),
            false,
            due.anchorSequence(),
            Optional.empty(),
            due.basis().requested(),
            Optional.empty(),
            Optional.empty(),
            false,
            due.blackoutDays(),
            List.of(),
            Optional.empty()),
        Optional.of(on.tooLateFrom()),
        message + due.message(),
        state,
        Optional.empty());
  }
}
