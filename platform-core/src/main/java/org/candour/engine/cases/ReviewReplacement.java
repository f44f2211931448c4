package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewEvent.ReviewEndedEarly;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.summary.ReviewConcepts;
import org.candour.engine.validation.ValidationResult;

/** Says when a review may give way to another in its case, or be closed as a mistake. */
public final class ReviewReplacement {
  private ReviewReplacement() {}

  /** Whether a review is still to be decided, and nothing stops a new one from replacing it. */
  public static boolean canReplace(ReviewStatus earlier, ReviewType next, Facts facts) {
    return earlier.ended().isEmpty()
        && earlier.steps().stream()
            .noneMatch(
                step ->
                    step.step() instanceof Step.Decision && step.state() == StepStatus.State.MET)
        && !isStillOwed(earlier, next, facts);
  }

  /** Whether the policy sends the case to the new review in place of the earlier one. */
  public static boolean givesWay(ReviewStatus earlier, ReviewType next, Facts facts) {
    return canReplace(earlier, next, facts)
        && earlier.type().excludes(facts)
        && canLeadToStatutoryReview(next);
  }

  private static boolean canLeadToStatutoryReview(ReviewType type) {
    return ReviewOutcome.mainDecisions(type).stream()
        .flatMap(decision -> decision.options().stream())
        .anyMatch(DecisionOption::isStatutory);
  }

  /** A review that the law requires cannot be exchanged for a lesser one. */
  private static boolean isStillOwed(ReviewStatus earlier, ReviewType next, Facts facts) {
    return earlier.type().concept().equals(ReviewConcepts.ALWAYS_HELD)
        && !next.concept().equals(ReviewConcepts.ALWAYS_HELD)
        && !(earlier.type().excludes(facts) && canLeadToStatutoryReview(next));
  }

  static void validate(ReviewEndedEarly event, CaseContext context, ValidationResult result) {
    Assessment assessment = context.assessment();
    Optional<ReviewStatus> found =
        assessment
            .review(event.review())
            .filter(review -> !review.type().isOfCase() && !review.isSetAside());
    Optional<ReviewType> next =
        event
            .instead()
            .filter(id -> !id.equals(event.review()))
            .flatMap(assessment::review)
            .filter(review -> !review.type().isOfCase() && !review.isSetAside())
            .map(ReviewStatus::type);
    if (found.isEmpty() || event.instead().isPresent() != next.isPresent()) {
      result.addViolation(Reason.integrity("review", "That review is not under way in this case."));
      return;
    }
    ReviewStatus review = found.get();
    String name = "“" + ReviewName.of(review) + "”";
    Facts facts = assessment.facts();
    if (!context.isBusinessUnit() && next.filter(type -> givesWay(review, type, facts)).isEmpty()) {
      result.addViolation(Reason.authority("Only the business unit can end a review early."));
    }
    if (next.filter(type -> isStillOwed(review, type, facts)).isPresent()) {
      result.addViolation(
          Reason.integrity("review", name + " must be completed, and cannot be replaced.")
              .withRemedy(
                  "Record its decision. If the case never needed it, close it as a mistake."));
    }
    if (assessment.plan().recommendations().stream()
            .anyMatch(made -> made.review().equals(event.review()))
        || assessment.plan().actions().stream()
            .anyMatch(action -> action.review().equals(event.review()))
        || context
            .caseFile()
            .journal()
            .active(PublicationEvent.class)
            .anyMatch(release -> release.review().equals(event.review()))) {
      result.addViolation(
          Reason.integrity(
              "review",
              name + " has recommendations, actions or a publication, so it must continue."));
    }
    if (next.isEmpty()) {
      validateMistake(event, assessment, result);
    }
    CaseClosureValidator.requireReasonIfDecided(
        List.of(review), "Tell them before you end the review.", result);
  }

  private static void validateMistake(
      ReviewEndedEarly event, Assessment assessment, ValidationResult result) {
    if (assessment.reviews().get(0).review().equals(event.review())) {
      result.addViolation(
          Reason.integrity("review", "That review began the case.")
              .withRemedy("Say which review replaces it, or close the whole case."));
    }
    if (!CaseClosureValidator.hasText(event.answers(), "reason")) {
      result.addViolation(Reason.input("reason", "Enter how the review was opened by mistake."));
    }
  }
}
