package org.candour.engine.casemigration;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.SupersededEntryCheck;

/**
 * Finds decisions in progress, which block a migration: a decision must finish under the version it
 * started under. One that has not started can move to any version.
 */
record PendingDecisions(CaseFile caseFile, Assessment now) {

  List<Reason> in(ReviewStatus review) {
    return Stream.concat(
            review.steps().stream().flatMap(step -> of(review, step).stream()),
            awaitingConfirmation(review))
        .toList();
  }

  private Optional<Reason> of(ReviewStatus review, StepStatus status) {
    Step step = status.step();
    if (status.state() == State.WITH_LADDER) {
      return Optional.of(
          reason("There is an unresolved disagreement on “" + step.name() + "”.")
              .withRemedy("Settle the disagreement first."));
    }
    if (status.state() == State.RETURNED && step instanceof Step.Decision) {
      return Optional.of(
          reason("“" + step.name() + "” was sent back and is awaiting a new decision.")
              .withRemedy("Record the decision first."));
    }
    if (step instanceof Step.Endorsement endorsement
        && status.state() == State.OPEN
        && isBinding(step)
        // An outside body may keep a report for months, and follows no version of the policy.
        && OutsideApproval.repliedAt(review.type(), step.id()).isEmpty()) {
      String decision = review.type().step(endorsement.of()).map(Step::name).orElse("The decision");
      return Optional.of(
          reason("“" + decision + "” is awaiting a response: “" + step.name() + "”.")
              .withRemedy("Record the response first."));
    }
    return meetingStarted(status);
  }

  /** An endorsement whose rule only triggers a reminder does not block migration. */
  private static boolean isBinding(Step step) {
    return step.rule().level().compareTo(Enforcement.REFUSE_UNLESS_REASON) <= 0;
  }

  /** A meeting that has started decides under the version it started under. */
  private Optional<Reason> meetingStarted(StepStatus status) {
    return status
        .planned()
        .filter(on -> !status.isDone() && !(status.step() instanceof Step.Obligation))
        .filter(on -> !on.start().isAfter(now.about()))
        .map(
            on ->
                reason(
                        "“"
                            + status.step().name()
                            + "” was due to be decided on "
                            + on.displayText()
                            + ", but no decision has been recorded.")
                    .withRemedy("Record the decision, or set a new date."));
  }

  /** Finds decisions recorded by a member that the chair or business unit has yet to confirm. */
  private Stream<Reason> awaitingConfirmation(ReviewStatus review) {
    Journal journal = caseFile.journal().asOf(now.knownAt());
    SupersededEntryCheck since = new SupersededEntryCheck(journal);
    return journal.known().stream()
        .filter(
            entry ->
                entry.awaitsConfirmation()
                    && entry.event().basedOnSitting().isPresent()
                    && !since.isSuperseded(entry))
        .flatMap(entry -> ReviewStepKey.from(entry.event()).stream())
        .filter(key -> key.review().equals(review.review()))
        .flatMap(key -> review.type().step(key.step()).stream())
        .distinct()
        .map(
            step ->
                reason("The record of “" + step.name() + "” is awaiting confirmation.")
                    .withRemedy("Confirm it first, or record what was decided."));
  }

  private static Reason reason(String message) {
    return Reason.integrity("version", message);
  }
}
