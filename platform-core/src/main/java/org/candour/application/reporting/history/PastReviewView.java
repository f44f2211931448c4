package org.candour.application.reporting.history;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.RetentionRules;
import org.candour.engine.summary.ReviewSummary;

/**
 * A past review as the business unit or the scrutineer sees it.
 *
 * @param summary what charts and reports count of it
 * @param retention the period that the policy in force sets for its type
 */
public record PastReviewView(
    PastReview review,
    ReviewSummary summary,
    HistoryNames names,
    Optional<RetentionRules.RetentionPeriod> retention,
    LocalDate today) {

  static PastReviewView of(RequestContext request, PastReview review) {
    Framework framework = request.framework();
    return new PastReviewView(
        review,
        new PastReviewSummariser(request.data()).summarise(review),
        HistoryNames.of(request),
        framework.retention().ofCase(List.of(review.type())),
        request.today());
  }

  /**
   * Returns the last day of retention, counted from the end of the review or of its last action.
   * There is none while it is under way, or if it is erased with a case.
   */
  public Optional<LocalDate> keptUntil() {
    LocalDate ended =
        review.items().stream()
            .flatMap(item -> item.progress().done().stream())
            .reduce(review.dates().end(), (a, b) -> b.isAfter(a) ? b : a);
    return retention
        .filter(
            period ->
                !review.isUnderWay() && review.continuedIn().isEmpty() && !review.isDisposedOf())
        .map(period -> period.from(ended));
  }

  public boolean isDueForDisposal() {
    return keptUntil().filter(today::isAfter).isPresent();
  }
}
