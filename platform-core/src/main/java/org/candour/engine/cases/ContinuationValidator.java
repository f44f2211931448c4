package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ReviewEvent.ReviewContinued;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.progress.DecidedOpening;
import org.candour.engine.validation.ValidationResult;

/** Validates a review that continues an earlier one in its case. */
final class ContinuationValidator {
  private ContinuationValidator() {}

  static void validate(ReviewContinued event, CaseContext context, ValidationResult result) {
    List<String> ids = context.assessment().reviews().stream().map(ReviewStatus::review).toList();
    int from = ids.indexOf(event.from());
    if (from < 0 || ids.indexOf(event.review()) <= from) {
      result.addViolation(
          Reason.integrity("review", "A review can only continue an earlier one in its case."));
    } else if (event.decidedAs().isEmpty()) {
      if (!context.isBusinessUnit()) {
        result.addViolation(Reason.authority("Only the business unit can join two reviews."));
      }
    } else if (context.proposal().events().stream()
        .noneMatch(
            other ->
                other instanceof ReviewOpened opened && opened.review().equals(event.review()))) {
      result.addViolation(
          Reason.integrity("review", "A review can take a decision over only when it is opened."));
    }
  }

  /** Returns the link that is proposed with an opening, if the review opens already decided. */
  static Optional<ReviewContinued> decidedWith(ReviewOpened opened, CaseContext context) {
    return context.proposal().events().stream()
        .filter(ReviewContinued.class::isInstance)
        .map(ReviewContinued.class::cast)
        .filter(link -> link.review().equals(opened.review()) && link.decidedAs().isPresent())
        .findFirst();
  }

  /** Takes the place of the checks on a referral form, because there is none. */
  static void validateOpening(
      ReviewContinued link, ReviewType type, CaseContext context, ValidationResult result) {
    Optional<DecidedOpening> owed =
        DecidedOpening.owed(context.assessment(), type)
            .filter(opening -> opening.review().review().equals(link.from()))
            .filter(opening -> link.decidedAs().equals(Optional.of(opening.outcome())));
    if (owed.isEmpty()) {
      result.addViolation(
          Reason.integrity("type", "No decision in this case opens “" + type.name() + "”."));
    } else if (!context.isBusinessUnit() && !context.owns(owed.get().review(), owed.get().duty())) {
      result.addViolation(
          Reason.authority(
              "Only the business unit, or the person who has the task, can open this review."));
    }
  }
}
