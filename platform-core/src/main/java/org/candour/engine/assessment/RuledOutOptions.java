package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.StepStatus.State;

/** Finds the options that an endorser ruled out when sending a decision back. */
record RuledOutOptions(ReviewStatus review) {

  List<Reason> against(Step decision, String option) {
    return review.steps().stream()
        .filter(answer -> answer.state() == State.RETURNED)
        .filter(
            answer ->
                answer.step() instanceof Step.Endorsement endorsement
                    && endorsement.of().equals(decision.id()))
        .filter(answer -> given(answer).filter(o -> o.rulesOut().contains(option)).isPresent())
        .map(answer -> reason(decision, answer))
        .toList();
  }

  private static Optional<EndorsementOutcome> given(StepStatus answer) {
    return answer.outcome().flatMap(((Step.Endorsement) answer.step())::outcome);
  }

  private static Reason reason(Step decision, StepStatus answer) {
    return Reason.of(
            answer.step().rule(),
            "option",
            "“"
                + decision.name()
                + "” cannot have this outcome again after the response “"
                + answer.outcomeLabel().orElse("")
                + "” ("
                + answer.step().name()
                + ").")
        .withRemedy("Select a different option.");
  }
}
