package org.candour.api.reporting.board;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.ReviewSummary;

/** The reviews that were open in a year, as far as the caller can open them. */
public record ReviewLogResponse(String year, String coverage, List<EntryResponse> reviews)
    implements JsonResponse {

  /** One review. */
  public record EntryResponse(
      String reference,
      String type,
      boolean imported,
      boolean addedUnderWay,
      LocalDate received,
      Optional<LocalDate> decided,
      String outcome,
      String endorsement,
      Optional<Boolean> onTime,
      Optional<LocalDate> signedOff,
      Optional<LocalDate> signedOffAgain,
      Optional<LocalDate> published,
      Optional<LocalDate> withdrawn) {}

  static ReviewLogResponse of(ReviewLog log) {
    return new ReviewLogResponse(
        log.year().id(),
        log.coverage(),
        log.entries().stream().map(ReviewLogResponse::entry).toList());
  }

  private static EntryResponse entry(ReviewLog.Entry entry) {
    ReviewSummary review = entry.review();
    return new EntryResponse(
        review.reference(),
        review.type(),
        review.imported(),
        review.route().addedUnderWay(),
        review.referred(),
        entry.decided(),
        entry.outcome(),
        entry.endorsement(),
        review.limit().flatMap(FirstLimit::onTime),
        review.signedOff(),
        entry.signedOffAgain(),
        review.published(),
        review.route().withdrawn());
  }
}
