package org.candour.api.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;

/** The recommendations of a case that the caller may see. */
public record RecommendationsResponse(List<RecommendationResponse> recommendations)
    implements JsonResponse {

  /**
   * One recommendation.
   *
   * @param answered whether it has an action, or a reason for having none
   */
  public record RecommendationResponse(
      String recommendation,
      String review,
      Value text,
      Optional<Value> how,
      boolean answered,
      Optional<ActionPlanEvent.RecommendationAnswered.Response> response,
      Optional<Value> reason,
      Optional<String> supersededBy,
      List<String> actions) {}

  static RecommendationsResponse of(ActionPlan plan) {
    List<ActionPlan.Recommendation> unanswered = plan.unanswered();
    return new RecommendationsResponse(
        plan.recommendations().stream()
            .map(
                each ->
                    new RecommendationResponse(
                        each.recommendation(),
                        each.review(),
                        each.text(),
                        each.how(),
                        !unanswered.contains(each),
                        plan.response(each),
                        each.reason(),
                        each.answer().flatMap(ActionPlanEvent.RecommendationAnswered::supersededBy),
                        plan.actionsFor(Optional.of(each.recommendation())).stream()
                            .map(ActionStatus::action)
                            .toList()))
            .toList());
  }
}
