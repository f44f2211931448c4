package org.candour.engine.challenges;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGraph;
import org.candour.domain.pathway.StepGuard.After;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;

/** Says whether a disagreement can still be answered by making its decision again. */
public record DecidingAgain(Journal journal, Assessment assessment) {
  /** Returns why the challenge cannot be answered in that way. */
  public Optional<Reason> refusal(Challenge challenge) {
    if (challenge.decision().isEmpty()) {
      return refused("This challenge is not a disagreement with a decision.");
    }
    ReviewStatus review = challenge.target().orElseThrow().review();
    if (review.isSetAside()
        || assessment.closure().isPresent()
        || RetentionStatus.ended(journal).isPresent()) {
      return refused("This review cannot be reopened, so the decision cannot be made again.");
    }
    return journal.active().anyMatch(entry -> isFullReviewWork(entry.event(), review))
        ? refused("Work on the full review has begun, so the decision cannot be made again.")
        : Optional.empty();
  }

  private static Optional<Reason> refused(String message) {
    return Optional.of(
        Reason.integrity("place", message).withRemedy("Answer with your reasons instead."));
  }

  private boolean isFullReviewWork(JournalEvent event, ReviewStatus review) {
    if (event instanceof ReviewEvent.ReviewContinued next) {
      return next.from().equals(review.review())
          && !SetAsideReviews.in(journal).isMistake(next.review());
    }
    if (!ReviewJournalIndex.reviewOf(event).equals(Optional.of(review.review()))) {
      return false;
    }
    Optional<String> step =
        event instanceof AgencyEvent.AgenciesAsked asked
            ? Optional.of(asked.step())
            : ReviewJournalIndex.completedBy(event).map(ReviewStepKey::step);
    return event instanceof CommissionEvent.ReviewerAppointed
        || step.flatMap(review.type()::step)
            .filter(done -> isOnlyInFullReview(done, review.type()))
            .isPresent();
  }

  /** Giving notice of the decision, or endorsing it, is not yet work on the review. */
  private static boolean isOnlyInFullReview(Step step, ReviewType type) {
    List<Step.Decision> decisions = ReviewOutcome.mainDecisions(type);
    if (step.tellsNationalPanel()
        || decisions.contains(step)
        || (step instanceof Step.Endorsement endorsement
            && decisions.stream().anyMatch(decision -> decision.id().equals(endorsement.of())))) {
      return false;
    }
    return type.steps().stream()
        .filter(earlier -> earlier.equals(step) || type.precedes(earlier.id(), step.id()))
        .flatMap(StepGraph::neededLinks)
        .anyMatch(link -> decisions.stream().anyMatch(decision -> needsFullReview(link, decision)));
  }

  private static boolean needsFullReview(After link, Step.Decision decision) {
    return link.step().equals(decision.id())
        && !link.outcomes().isEmpty()
        && link.outcomes().stream()
            .flatMap(id -> decision.option(id).stream())
            .allMatch(DecisionOption::holdsReview);
  }
}
