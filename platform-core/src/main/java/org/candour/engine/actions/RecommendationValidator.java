package org.candour.engine.actions;

import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.validation.ValidationResult;

/** Validates the partnership's response to a recommendation. */
record RecommendationValidator(ActionPlan plan, ValidationResult result) {
  private static final String REPLACEMENT = "supersededBy";

  void validate(RecommendationAnswered answered) {
    if (plan.recommendation(answered.recommendation()).isEmpty()) {
      result.addViolation(
          Reason.integrity("recommendation", "That recommendation is not part of this case."));
      return;
    }
    if (answered.response() == Response.NOT_ACCEPTED
        && plan.actionsFor(Optional.of(answered.recommendation())).stream()
            .anyMatch(action -> action.state().isOpen())) {
      result.addViolation(
          Reason.integrity("response", "This recommendation has actions that are still open.")
              .withRemedy("Close them first, or accept the recommendation."));
    }
    answered.supersededBy().ifPresent(other -> validateReplacement(answered, other));
  }

  private void validateReplacement(RecommendationAnswered answered, String other) {
    if (answered.response() != Response.SUPERSEDED) {
      result.addViolation(
          Reason.input(
              REPLACEMENT, "Only select a replacement if the recommendation is superseded."));
    } else if (other.equals(answered.recommendation())
        || plan.recommendation(other)
            .filter(found -> plan.response(found).filter(Response.SUPERSEDED::equals).isEmpty())
            .isEmpty()) {
      result.addViolation(
          Reason.input(
              REPLACEMENT,
              "Select another recommendation in this case that has not been superseded."));
    }
  }
}
