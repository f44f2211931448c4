package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.Prohibitions;

/** Evaluates the conditions under which the steps of one review are required and can be done. */
final class StepGuardReader {
  private final ReviewType type;
  private final ReviewJournalIndex review;
  private final CaseJournalIndex index;
  private final StepItemsReader items;
  private final Function<String, StepStatus> statuses;
  private final Function<String, StepStatus> asFollowed;
  private final Function<Step, Optional<StepStatus>> recorded;
  private final Prohibitions prohibitions;
  private final StepPrerequisites prerequisites;

  /**
   * Creates a reader.
   *
   * @param statuses gives a step's own status
   * @param asFollowed gives a step's status as the steps after it read it
   * @param recorded gives a step's status from its entries alone, if it has any
   */
  StepGuardReader(
      ReviewType type,
      ReviewJournalIndex review,
      CaseJournalIndex index,
      StepItemsReader items,
      Function<String, StepStatus> statuses,
      Function<String, StepStatus> asFollowed,
      Function<Step, Optional<StepStatus>> recorded) {
    this.type = type;
    this.review = review;
    this.index = index;
    this.items = items;
    this.statuses = statuses;
    this.asFollowed = asFollowed;
    this.recorded = recorded;
    this.prohibitions = new Prohibitions(type, index.facts());
    this.prerequisites = new StepPrerequisites(asFollowed);
  }

  /**
   * Evaluates the guard of a step that has not been done: whether it is required, and what it is
   * waiting for.
   */
  StepStatus guarded(Step step) {
    List<Reason> forbidden = prohibitions.against(step, Optional.empty());
    if (!forbidden.isEmpty()) {
      return StepStatus.withoutDetails(step, State.NOT_ASKED, forbidden);
    }
    StepPrerequisites.PrerequisiteState prerequisite = prerequisites.to(step);
    if (prerequisite.closed() || isForUnneededMeeting(step)) {
      return StepStatus.withoutDetails(step, State.NOT_ASKED, List.of());
    }
    List<Reason> waits = new ArrayList<>(prohibitions.notKnown(step, Optional.empty()));
    boolean hasItems = items.hasItems(step);
    if (!hasItems && StepItemsReader.dependsOnItems(step) && step.guard().onlyWhen().isEmpty()) {
      return StepStatus.withoutDetails(step, State.NOT_ASKED, List.of());
    }
    if (!hasItems && step.guard().onlyWhen().isPresent()) {
      Finding finding = evaluate(step.guard().onlyWhen().get(), index.facts());
      if (finding.answer() == Answer.NO) {
        return StepStatus.withoutDetails(step, State.NOT_ASKED, List.of());
      }
      if (finding.answer() == Answer.NOT_KNOWN) {
        waits.add(WaitingReasons.notKnown(step, finding));
      }
    }
    if (step instanceof Step.Endorsement endorsement) {
      endorsable(endorsement, waits);
    }
    if (!prerequisite.first().isEmpty()) { // most steps wait, and few readers ask why
      return StepStatus.withoutDetails(
          step,
          State.WAITS,
          new LazyList<>(
              () -> WaitingReasons.withPrerequisites(waits, step, prerequisite.first())));
    }
    return StepStatus.withoutDetails(step, waits.isEmpty() ? State.OPEN : State.WAITS, waits);
  }

  /** A decision that needs no meeting needs no booking, papers or minutes, unless one is booked. */
  private boolean isForUnneededMeeting(Step step) {
    if (!(step instanceof Step.Obligation duty)) {
      return false;
    }
    return duty.meetingTask()
        .filter(task -> task.kind() != MeetingTask.Kind.HELD)
        .map(task -> type.byId().get(task.decision()))
        .filter(decision -> decision.withoutMeeting() && !hasMeeting(decision))
        .isPresent();
  }

  private boolean hasMeeting(Step decision) {
    return recorded.apply(decision).filter(status -> status.state() == State.MET).isPresent()
        ? review.of(decision.id()).stream()
            .anyMatch(known -> known.event().basedOnSitting().isPresent())
        : review.firstBooking(decision.id()).isPresent();
  }

  /** Evaluates a criterion against the case's facts and the outcomes of the steps it refers to. */
  Finding evaluate(Criterion criterion, Facts facts) {
    Map<String, Value> outcomes = new HashMap<>();
    criterion
        .steps()
        .map(asFollowed)
        .filter(StepStatus::isDone)
        .forEach(
            step ->
                outcomes.put(
                    Criterion.CameTo.fact(step.step().id()),
                    new Value.Choice(
                        step.state() == State.NOT_ASKED
                            ? Criterion.CameTo.NOT_ASKED
                            : step.outcome().orElse(""))));
    criterion
        .figures()
        .forEach(
            figure ->
                outcomes.put(figure.fact(), new FigureReader(index, review.id()).valueOf(figure)));
    List<Delay> delays = index.delays(review.id()).all();
    if (!delays.isEmpty()) {
      criterion
          .factIds()
          .filter(fact -> facts.meanings().of(fact) == Meaning.DELAYED)
          .forEach(fact -> outcomes.put(fact, new Value.YesNo(Delay.open(delays).isPresent())));
    }
    return criterion.evaluate(outcomes.isEmpty() ? facts : facts.with(outcomes));
  }

  private void endorsable(Step.Endorsement step, List<Reason> waits) {
    StepStatus decision = statuses.apply(step.of());
    if (decision.state() != State.MET) {
      waits.add(
          Reason.of(
                  step.rule(),
                  "You cannot respond yet to “"
                      + decision.step().name()
                      + "”: "
                      + WaitingReasons.describe(decision.state())
                      + ".")
              .withRemedy("Record “" + decision.step().name() + "” first."));
    }
  }
}
