package org.candour.engine.access;

import java.util.Optional;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;

/**
 * Decides whether someone who does not read a review in full gets the name that its outcome gave
 * it. They must know that outcome, or have work that follows it.
 */
record NameDisclosure(CaseFile caseFile, Assessment assessment, CaseReader reader) {
  /** Returns the name for a person who can open the case. */
  Optional<String> inCase(ReviewStatus review) {
    return ReviewName.called(review).filter(name -> knowsOutcome(review) || hasWork(review));
  }

  /** Returns the name for a person who cannot open the case, or has yet to make declarations. */
  Optional<String> outsideCase(ReviewStatus review) {
    return ReviewName.called(review)
        .filter(name -> !BlindSteps.pendingIn(review) && hasWork(review));
  }

  private boolean knowsOutcome(ReviewStatus review) {
    return ReviewOutcome.of(review)
        .filter(outcome -> reader.knownOutcomes(review).contains(outcome.decision().step().id()))
        .isPresent();
  }

  private boolean hasWork(ReviewStatus review) {
    return hasTask(review) || hasAction(review);
  }

  private boolean hasTask(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> step.state() != StepStatus.State.WAITS)
        .filter(step -> reader.hasTask(review, step))
        .anyMatch(step -> ReviewName.followsOutcome(review, step.step().id()));
  }

  private boolean hasAction(ReviewStatus review) {
    return assessment.plan().actions().stream()
        .filter(action -> action.review().equals(review.review()) && follows(action, review))
        .anyMatch(
            action ->
                ActionOwners.of(caseFile, caseFile.authorityAt(assessment.about()))
                    .includes(reader.person(), action));
  }

  /** An action that names no step follows the outcome if it was agreed afterwards. */
  static boolean follows(ActionStatus action, ReviewStatus review) {
    return action
        .step()
        .map(step -> ReviewName.followsOutcome(review, step))
        .orElseGet(
            () ->
                ReviewOutcome.of(review)
                    .filter(outcome -> action.agreed().start().isAfter(outcome.decided().start()))
                    .isPresent());
  }
}
