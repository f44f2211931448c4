package org.candour.engine.summary;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.summary.ExceptionItem.Kind;

/**
 * Derives a review's exceptions. Every page and paper reads what this finds.
 *
 * <p>They come from the journal alone, so they outlast the work that caused them. Only a correction
 * or a withdrawal removes one.
 */
public record ExceptionFinder(CaseFile caseFile, Assessment assessment) {

  /** Returns those of an imported review or a waiting referral, which has only its dates. */
  public static ReviewExceptions ofDates(ReviewSummary summary) {
    return summary.limit().isEmpty() || !summary.countsAsReferral()
        ? ReviewExceptions.NOT_MEASURED
        : new ReviewExceptions(
            Set.of(Kind.LIMIT_MISSED), LimitExceptions.ofDates(summary), List.of(), List.of());
  }

  /** Returns those of a review in a case. Matters and other areas' reviews have none. */
  ReviewExceptions of(ReviewStatus review, ReviewSummary summary) {
    if (!summary.countsAsReview()) {
      return ReviewExceptions.NOT_MEASURED;
    }
    ReviewWork work = ReviewWork.of(caseFile, assessment, review);
    LimitExceptions limits = new LimitExceptions(work, summary);
    ReturnExceptions returns = new ReturnExceptions(work, summary.ended());
    List<ExceptionItem> items =
        Stream.of(
                limits.items(),
                returns.items(),
                new DepartureExceptions(work).items(),
                new DisagreementExceptions(work).items())
            .flatMap(List::stream)
            .sorted(Comparator.comparing(ExceptionItem::arose))
            .toList();
    Set<Kind> measured = EnumSet.of(Kind.DEPARTURE, Kind.DISAGREEMENT);
    measured.addAll(limits.measured());
    if (review.type().steps().stream().anyMatch(review.type()::asksForReturn)) {
      measured.add(Kind.RETURN_LATE);
    }
    items.forEach(item -> measured.add(item.kind()));
    return new ReviewExceptions(measured, items, limits.counted(), returns.timely());
  }
}
