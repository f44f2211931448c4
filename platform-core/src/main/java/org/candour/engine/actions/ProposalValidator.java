package org.candour.engine.actions;

import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProposalEvent.ActionProposed;
import org.candour.domain.journal.ProposalEvent.ProposalAdopted;
import org.candour.domain.journal.ProposalEvent.RecommendationProposed;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.AdoptingSteps;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;

/**
 * Validates proposing, changing and removing recommendations and actions. A proposal must meet the
 * rules for what it will become, so that the step that adopts it is not refused.
 */
public record ProposalValidator(ActionValidator plan) {
  private static final String PROPOSAL = "proposal";

  public void validate(ProposalEvent event) {
    Optional<ReviewStatus> review = plan.now().review(event.review());
    if (review.isEmpty() || review.get().type().isOfCase()) {
      refuse(Reason.integrity("review", "That review is not part of this case."));
      return;
    }
    PlanProposals proposals = PlanProposals.in(plan.caseFile().journal());
    Optional<ProposalEvent> earlier = proposals.find(event.proposal());
    validateAuthor(event, earlier.orElse(event), review.get());
    AdoptingSteps steps = new AdoptingSteps(review.get());
    if (event instanceof RecommendationProposed made) {
      requireStep(earlier, steps.forRecommendations(), "recommendations");
      validateSuperseded(made, proposals);
      plan.validateRecommended(
          new ActionPlanEvent.Recommended("", made.review(), Optional.empty(), made.answers()));
    } else if (event instanceof ActionProposed action) {
      requireStep(earlier, steps.forActions(), "actions");
      plan.validateAgreed(
          new ActionPlanEvent.ActionAgreed(
              "",
              action.review(),
              Optional.empty(),
              action.recommendation(),
              action.agency(),
              action.person(),
              action.dueOn(),
              action.answers()));
    } else if (earlier.isEmpty()) {
      refuse(PlanProposals.gone());
    } else if (event instanceof ProposalAdopted
        && earlier.get() instanceof RecommendationProposed) {
      steps
          .forRecommendations()
          .ifPresent(
              step ->
                  refuse(
                      Reason.integrity(
                          PROPOSAL,
                          "This recommendation is adopted at “" + step.step().taskName() + "”.")));
    }
  }

  private void validateAuthor(ProposalEvent event, ProposalEvent subject, ReviewStatus review) {
    PersonId author = plan.proposal().by().person();
    if (plan.authority().isBusinessUnit(author)) {
      return;
    }
    if (event instanceof ProposalAdopted || !(subject instanceof RecommendationProposed)) {
      refuse(
          Reason.authority("Only the business unit can do this.")
              .withRemedy("Ask the business unit to record it."));
    } else if (!new ReviewRoles(plan.caseFile(), review).isReviewer(author, plan.authority())) {
      refuse(
          Reason.authority("Only the reviewer or the business unit can propose a recommendation."));
    }
  }

  private void requireStep(
      Optional<ProposalEvent> earlier, Optional<StepStatus> step, String noun) {
    if (earlier.isEmpty() && step.isEmpty()) {
      refuse(
          Reason.integrity(PROPOSAL, "This review has no step left that agrees " + noun + ".")
              .withRemedy("The business unit can add them to the plan straight away."));
    }
  }

  private void validateSuperseded(RecommendationProposed made, PlanProposals proposals) {
    if (made.supersedes().isEmpty()) {
      return;
    }
    ActionPlan agreed = plan.now().plan();
    if (agreed
        .recommendation(made.supersedes().get())
        .filter(found -> found.review().equals(made.review()) && !found.isSuperseded())
        .isEmpty()) {
      refuse(
          Reason.integrity(
              PROPOSAL, "That recommendation is not in this review, or has been superseded."));
    } else if (proposals.recommendations(made.review()).stream()
        .filter(other -> !other.proposal().equals(made.proposal()))
        .anyMatch(other -> other.supersedes().equals(made.supersedes()))) {
      refuse(
          Reason.integrity(PROPOSAL, "A change to that recommendation is already proposed.")
              .withRemedy("Change that proposal instead."));
    }
  }

  private void refuse(Reason reason) {
    plan.result().addViolation(reason);
  }
}
