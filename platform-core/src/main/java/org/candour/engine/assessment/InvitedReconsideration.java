package org.candour.engine.assessment;

import java.util.Set;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.StepStatus.State;

/** Finds the decisions that an endorser has challenged without sending them back. */
public record InvitedReconsideration(ReviewStatus review) {
  /** Returns whether the decision may be made again. It is final once anything rests on it. */
  public boolean of(StepStatus decision) {
    return decision.state() == State.MET
        && review.steps().stream()
            .anyMatch(
                answer ->
                    answer.step() instanceof Step.Endorsement endorsement
                        && endorsement.of().equals(decision.step().id())
                        && isChallenge(answer)
                        && !isFollowed(endorsement));
  }

  /** Returns whether the step is an endorsement whose answer challenges a decision that stands. */
  private static boolean isChallenge(StepStatus answer) {
    return answer.step() instanceof Step.Endorsement endorsement
        && answer
            .outcome()
            .flatMap(endorsement::outcome)
            .filter(EndorsementOutcome::invitesReconsideration)
            .isPresent();
  }

  private boolean isFollowed(Step.Endorsement endorsement) {
    Set<String> later = review.type().from(endorsement.id());
    return review.steps().stream()
        .filter(step -> !step.step().id().equals(endorsement.id()))
        .anyMatch(step -> step.state() == State.MET && later.contains(step.step().id()));
  }
}
