package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;

/**
 * An earlier review's decision, which a later review reads as its own. Nothing is copied, so it
 * lapses if that decision is overturned, and the later review must then make its own.
 *
 * @param type the later review's type
 * @param status the status of the later review's decision
 * @param approval the last of the earlier decision and its endorsements
 */
public record CarriedDecision(ReviewType type, StepStatus status, StepStatus approval) {
  private static final Reason SETTLED =
      Reason.integrity("step", "This is not needed, because an earlier review made the decision.");

  /** Returns the decision, if the earlier review's outcome still opens this type of review. */
  public static Optional<CarriedDecision> from(
      ReviewStatus earlier, ReviewType type, Step.Decision decision, String outcome) {
    List<StepStatus> openings =
        earlier.steps().stream()
            .filter(step -> step.step().opens().equals(Optional.of(type.id())))
            .toList();
    if (openings.isEmpty()) {
      // A move to another version has removed the duty, which does not undo the decision.
      return earlier.former().flatMap(was -> from(was.review(), type, decision, outcome));
    }
    DecisionOption option = decision.option(outcome).orElseThrow();
    return openings.stream()
        .filter(opening -> opening.state() == State.MET)
        .flatMap(opening -> earlier.decisionsBefore(opening.step()).stream())
        .reduce((first, last) -> last)
        .map(
            made ->
                new CarriedDecision(
                    type,
                    met(decision, option.id(), option.label(), made, made),
                    approval(earlier, made)));
  }

  private static StepStatus approval(ReviewStatus earlier, StepStatus made) {
    return earlier.steps().stream()
        .filter(step -> isOrEndorses(step.step(), made.step()))
        .filter(step -> step.since().isPresent())
        .max(Comparator.comparing(step -> step.since().orElseThrow().start()))
        .orElseThrow();
  }

  private static boolean isOrEndorses(Step step, Step decision) {
    return step.id().equals(decision.id())
        || (step instanceof Step.Endorsement endorsement && endorsement.of().equals(decision.id()));
  }

  private static StepStatus met(
      Step step, String outcome, String label, StepStatus made, StepStatus by) {
    StepStatus original = by.inForce().original();
    StepStatus origin =
        StepStatus.withoutDetails(original.step(), State.MET, List.of())
            .withEscalation(original.escalation());
    return StepStatus.withoutDetails(step, State.MET, List.of())
        .with(
            new StepStatus.Result(
                    Optional.of(outcome),
                    Optional.of(label),
                    made.sequence(),
                    by.since(),
                    made.result().provenance())
                .withOrigin(Optional.of(origin)));
  }

  /** Whether a step is not asked because an earlier review made the decision. */
  public static boolean isSettled(StepStatus step) {
    return step.state() == State.NOT_ASKED && step.waitsFor().contains(SETTLED);
  }

  static StepStatus settled(Step step) {
    return StepStatus.withoutDetails(step, State.NOT_ASKED, List.of(SETTLED));
  }

  boolean decides(Step step) {
    return step.id().equals(status.step().id());
  }

  /** Whether a step leads up to the decision, or exists only for it or for a step that does. */
  boolean settles(Step step) {
    return !decides(step) && (leadsUp(step.id()) || serves(step) || preparesReturns(step));
  }

  private boolean leadsUp(String step) {
    return step.equals(status.step().id()) || type.precedes(step, status.step().id());
  }

  private boolean serves(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      return leadsUp(endorsement.of());
    }
    Optional<String> meeting =
        step instanceof Step.Obligation duty
            ? duty.meetingTask()
                .filter(task -> task.kind() != MeetingTask.Kind.HELD)
                .map(MeetingTask::decision)
            : Optional.empty();
    return Stream.concat(step.guard().neededUntil().stream(), meeting.stream())
        .anyMatch(this::leadsUp);
  }

  private boolean preparesReturns(Step step) {
    return step instanceof Step.Obligation duty
        && duty.requests()
            .flatMap(type::step)
            .filter(returns -> leadsUp(returns.id()) || serves(returns))
            .isPresent();
  }

  /** Returns a settled step as later steps and their limits read it: passed, on the way here. */
  StepStatus asPassed(Step step) {
    if (step instanceof Step.Endorsement endorsement) {
      String agrees =
          endorsement.outcomes().stream()
              .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.PASSES)
              .filter(outcome -> outcome.instead().isEmpty())
              .map(EndorsementOutcome::id)
              .findFirst()
              .orElse("");
      return met(step, agrees, "", status, approval);
    }
    String onwards =
        StepGraph.outcomeIds(step).stream()
            .filter(outcome -> StepGraph.follows(type, status.step(), step, outcome))
            .findFirst()
            .orElse("");
    return met(step, onwards, "", status, status);
  }
}
