package org.candour.api.reviews.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanProposals;

/** The recommendations of a case that the caller may see. */
public record RecommendationsResponse(
    List<RecommendationResponse> recommendations, Optional<List<ProposalResponse>> proposals)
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

  /** One proposal. Only an action has an agency and a due date. */
  public record ProposalResponse(
      String proposal,
      String review,
      Value text,
      Optional<Value> how,
      Optional<String> supersedes,
      Optional<String> recommendation,
      Optional<String> agency,
      Optional<String> person,
      Optional<LocalDate> by,
      Optional<Value> measure) {
    static ProposalResponse of(ProposalEvent proposal, PlanProposals proposals) {
      Optional<ProposalEvent.ActionProposed> action =
          proposal instanceof ProposalEvent.ActionProposed found
              ? Optional.of(found)
              : Optional.empty();
      return new ProposalResponse(
          proposal.proposal(),
          proposal.review(),
          PlanProposals.textOf(proposal),
          Optional.ofNullable(proposal.answers().get(ActionPlanEvent.Recommended.HOW)),
          proposal instanceof ProposalEvent.RecommendationProposed made
              ? made.supersedes()
              : Optional.empty(),
          action.flatMap(ProposalEvent.ActionProposed::recommendation).map(proposals::currentId),
          action.map(ProposalEvent.ActionProposed::agency),
          action.flatMap(ProposalEvent.ActionProposed::person).map(PersonId::value),
          action.map(ProposalEvent.ActionProposed::dueOn),
          Optional.ofNullable(proposal.answers().get(ActionPlanEvent.ActionAgreed.MEASURE)));
    }
  }

  static RecommendationsResponse of(ActionPlan plan, PlanProposals proposals) {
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
            .toList(),
        proposals.isEmpty()
            ? Optional.empty()
            : Optional.of(
                proposals.all().stream()
                    .map(proposal -> ProposalResponse.of(proposal, proposals))
                    .toList()));
  }
}
