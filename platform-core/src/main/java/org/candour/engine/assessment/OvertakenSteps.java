package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.KnownEntry;

/** Closes the steps that a decision overtook, and says whether the decision skipped them. */
record OvertakenSteps(ReviewType type, ReviewJournalIndex review, CaseJournalIndex index) {

  /** Closes an outstanding step. One that was skipped without a reason reads as not done. */
  StepStatus close(StepStatus status, StepStatus decision) {
    Step step = status.step();
    Optional<StepStatus.Skip> skip = skipOf(step, decision);
    Reason reason =
        Reason.of(
            step.rule(),
            "step",
            skip.filter(skipped -> !skipped.hasReason()).isPresent()
                ? "“" + new SkipReason(step).work() + "” was not done before the decision was made."
                : "“"
                    + step.taskName()
                    + "” is no longer needed because the decision has been made.");
    StepStatus ended =
        status.state() == State.OPEN
            ? status.asOvertaken(reason)
            : StepStatus.withoutDetails(step, State.NOT_ASKED, List.of(reason));
    return ended.withSkip(skip);
  }

  /** Returns the last time that the decision skipped a step, unless work was reopened since. */
  private Optional<StepStatus.Skip> skipOf(Step step, StepStatus decision) {
    String id = decision.step().id();
    long latest = decision.sequence().orElse(0L);
    Optional<KnownEntry> last = index.journal().find(latest).filter(known -> skips(known, step));
    if (last.isEmpty()) {
      for (KnownEntry known : review.of(id)) {
        if (known.sequence() < latest && skips(known, step) && !isSentBack(id, known.sequence())) {
          last = Optional.of(known);
        }
      }
    }
    return last.map(
        known ->
            new StepStatus.Skip(
                known.sequence(),
                known.event().answers().containsKey(SkipReason.keyOf(step.id()))));
  }

  private static boolean skips(KnownEntry known, Step step) {
    return known.event() instanceof DecisionEvent made && made.skipped().contains(step.id());
  }

  private boolean isSentBack(String decision, long after) {
    return index
        .journal()
        .active()
        .anyMatch(
            known ->
                known.sequence() > after
                    && known.event() instanceof DecisionEvent.EndorsementGiven given
                    && given.review().equals(review.id())
                    && type.step(given.step()).orElse(null) instanceof Step.Endorsement check
                    && check.of().equals(decision)
                    && check
                        .outcome(given.outcome())
                        .filter(outcome -> outcome.effect() == EndorsementOutcome.Effect.RETURNS)
                        .isPresent());
  }
}
