package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.pathway.EndorsementOutcome;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems.Makes;

/** The steps of a review that will adopt what is proposed in it. */
public record AdoptingSteps(ReviewStatus review) {
  /** Returns the last step that makes actions, unless it is done or not needed. */
  public Optional<StepStatus> forActions() {
    return making(Makes.ACTIONS).stream()
        .reduce((first, next) -> precedes(next, first) ? first : next)
        .filter(this::isAhead);
  }

  /**
   * Returns the next step that makes recommendations or, if the review needs none, the report's
   * next sign-off. Failing those, they are adopted with the actions.
   */
  public Optional<StepStatus> forRecommendations() {
    List<StepStatus> making = making(Makes.RECOMMENDATIONS);
    List<StepStatus> agreeing = making.isEmpty() ? review.statusesOf(signOffsOfReport()) : making;
    return Stream.concat(agreeing.stream(), forActions().stream())
        .filter(this::isAhead)
        .reduce((first, next) -> precedes(next, first) ? next : first);
  }

  /** Returns the step that will adopt this proposal. */
  public Optional<StepStatus> of(ProposalEvent proposal) {
    return proposal instanceof ProposalEvent.ActionProposed ? forActions() : forRecommendations();
  }

  /** Whether this outcome of an adopting step agrees what is proposed. */
  public static boolean agrees(Step step, String outcome) {
    if (step instanceof Step.Endorsement endorsement) {
      return endorsement
          .outcome(outcome)
          .filter(given -> given.effect() == EndorsementOutcome.Effect.PASSES)
          .isPresent();
    }
    return step.effect(outcome).reopens().isEmpty() && PlanRequirements.agrees(step, outcome);
  }

  private boolean isAhead(StepStatus status) {
    return !status.isDone() && review.closed().isEmpty();
  }

  private boolean precedes(StepStatus first, StepStatus second) {
    return review.type().precedes(first.step().id(), second.step().id());
  }

  /** Leaves out the steps on a branch that the review has not taken. */
  private List<StepStatus> making(Makes list) {
    return review.statusesOf(review.type().steps()).stream()
        .filter(status -> status.step().items().fills(list))
        .filter(status -> status.state() != StepStatus.State.NOT_ASKED)
        .toList();
  }

  /** The report is the document that is published, or else the last that is signed off. */
  private List<Step> signOffsOfReport() {
    ReviewType type = review.type();
    return type.steps().stream()
        .flatMap(step -> PublicationRules.of(step).flatMap(PublicationRules::document).stream())
        .flatMap(id -> ReviewDocument.find(type, id).stream())
        .findFirst()
        .or(
            () ->
                ReviewDocument.of(type).stream()
                    .filter(document -> !document.signOffs().isEmpty())
                    .reduce((earlier, later) -> later))
        .map(
            report -> report.signOffs().isEmpty() ? report.undeclaredSignOffs() : report.signOffs())
        .orElse(List.of());
  }
}
