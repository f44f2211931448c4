package org.candour.application.reviews.actions;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.AdoptingSteps;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.reports.ReportSignOff;

/** What is proposed in one review, as far as a reader may see it, and what they may do to it. */
public record ProposalsView(CaseView view, ReviewStatus review, PlanProposals proposals) {
  public static ProposalsView of(CaseView view, ReviewStatus review) {
    return new ProposalsView(view, review, view.proposals());
  }

  public List<ProposalEvent.RecommendationProposed> recommendations() {
    return proposals.recommendations(review.review());
  }

  public List<ProposalEvent.ActionProposed> actions() {
    return proposals.actions(review.review());
  }

  /** Returns the step that will adopt the recommendations. */
  public Optional<StepStatus> recommendationStep() {
    return new AdoptingSteps(review).forRecommendations();
  }

  /** Returns the step that will adopt the actions. */
  public Optional<StepStatus> actionStep() {
    return new AdoptingSteps(review).forActions();
  }

  /** Whether this id is of an adopted recommendation, or of a proposal to reword one. */
  public boolean rewords(String id) {
    return !id.startsWith(ProposalEvent.ID_PREFIX)
        || recommendations().stream()
            .anyMatch(made -> made.proposal().equals(id) && made.supersedes().isPresent());
  }

  /** Whether the review's report has been published. Something in its place does not count. */
  public boolean isReportPublished() {
    return review.statusesOf(ReportSignOff.publishing(review.type()).toList()).stream()
        .filter(status -> status.state() == StepStatus.State.MET)
        .anyMatch(
            status ->
                !ReleasableFiles.of(
                        review,
                        status.step().id(),
                        PublicationRules.of(status.step()).orElseThrow(),
                        view.history())
                    .isWithheld(status.outcome()));
  }

  /** Whether the reader may add a recommendation, or propose a change to an adopted one. */
  public boolean canRecommend() {
    return canEditRecommendations() && recommendationStep().isPresent();
  }

  /** Whether the reader may change or remove this proposal. */
  public boolean canChange(ProposalEvent proposal) {
    return proposal instanceof ProposalEvent.ActionProposed
        ? ActionView.canAddTo(view)
        : canEditRecommendations();
  }

  /** Whether the reader may adopt this proposal without a step. */
  public boolean canAdopt(ProposalEvent proposal) {
    return ActionView.canAddTo(view)
        && (proposal instanceof ProposalEvent.ActionProposed || recommendationStep().isEmpty());
  }

  /** Whether the reader may propose new words for an adopted recommendation. */
  public boolean canSupersede(ActionPlan.Recommendation adopted) {
    return canRecommend()
        && !adopted.isSuperseded()
        && recommendations().stream()
            .noneMatch(made -> made.supersedes().equals(Optional.of(adopted.recommendation())));
  }

  /**
   * Whether a new action should probably wait for the plan: it is being drafted now, or the action
   * answers a recommendation that was proposed. Any other action may be urgent.
   */
  public boolean suggestsWaiting(Optional<String> recommendation) {
    return recommendation.filter(proposals::wasProposed).isPresent()
        || review.steps().stream()
            .anyMatch(
                status ->
                    status.state() == StepStatus.State.OPEN
                        && status.step().items().fills(StepItems.Makes.ACTIONS));
  }

  public boolean canEditRecommendations() {
    return ActionView.canAddTo(view) || (isReviewer() && !view.caller().closed());
  }

  private boolean isReviewer() {
    return view.permissions().reviewerOf().contains(review.review());
  }
}
