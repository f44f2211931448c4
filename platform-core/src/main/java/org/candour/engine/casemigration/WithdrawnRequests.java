package org.candour.engine.casemigration;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SentRequests;
import org.candour.engine.assessment.StepStatus;

/**
 * Finds the requests that a version has no place for, which block a migration. Only the business
 * unit withdraws a request that an agency has been sent.
 *
 * @param type the review's type in that version; empty if it has none
 */
record WithdrawnRequests(ReviewStatus review, Optional<ReviewType> type, Framework to) {
  List<Reason> reasons() {
    return review.steps().stream()
        .filter(status -> !SentRequests.awaited(status).isEmpty())
        .map(StepStatus::step)
        .filter(
            was -> type.flatMap(next -> next.step(was.id())).filter(is -> keeps(was, is)).isEmpty())
        .map(
            step ->
                Reason.integrity(
                        "version",
                        "Agencies have been asked for “"
                            + step.name()
                            + "”, and version "
                            + to.version()
                            + " would withdraw that request.")
                    .withRemedy(
                        "Move the case once each agency has answered, or you have closed its return."))
        .toList();
  }

  private boolean keeps(Step was, Step is) {
    boolean overtaken =
        is.guard()
            .neededUntil()
            .filter(decision -> !was.guard().neededUntil().equals(Optional.of(decision)))
            .flatMap(review::step)
            .filter(CaseMigration::isTaken)
            .isPresent();
    return !is.isReplaced()
        && asksSameAgencies(was, is)
        && !overtaken
        && (is.guard().evenWhenClosed() || !endsReview());
  }

  private boolean asksSameAgencies(Step was, Step is) {
    Set<String> asked =
        review.step(was.id()).stream()
            .flatMap(status -> SentRequests.awaited(status).stream())
            .flatMap(due -> due.agency().stream())
            .collect(Collectors.toSet());
    return is.owner() instanceof Owner.ByAgency each
        && (each.equals(was.owner())
            || each.asked(review.namedOn().keySet(), to.register()).containsAll(asked));
  }

  /** Whether an outcome that the review has already had would now end it. */
  private boolean endsReview() {
    return review.closed().isEmpty()
        && review.steps().stream()
            .filter(CaseMigration::isTaken)
            .anyMatch(
                taken ->
                    type.flatMap(next -> next.step(taken.step().id()))
                        .map(step -> step.effect(taken.outcome().orElseThrow()))
                        .filter(
                            effect ->
                                effect.closes()
                                    && effect.unlessDone().stream()
                                        .flatMap(id -> review.step(id).stream())
                                        .noneMatch(CaseMigration::isTaken))
                        .isPresent());
  }
}
