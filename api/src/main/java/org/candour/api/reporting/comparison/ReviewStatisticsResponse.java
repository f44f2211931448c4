package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.comparison.ScrutinyConcern;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/** The individual reviews behind a partnership's statistics. */
public record ReviewStatisticsResponse(LocalDate from, LocalDate to, List<Review> reviews)
    implements JsonResponse {

  static ReviewStatisticsResponse of(LocalDate from, LocalDate to, List<ReviewFigures> all) {
    return new ReviewStatisticsResponse(from, to, all.stream().map(Review::of).toList());
  }

  /**
   * A review's statistics.
   *
   * @param days calendar days from referral to each stage reached
   * @param concerns the count of each concern found; zero counts are omitted
   */
  public record Review(
      String reference,
      String review,
      String concept,
      LocalDate received,
      Map<String, Long> days,
      List<String> decided,
      int limitsInTime,
      Map<String, Integer> concerns) {
    static Review of(ReviewFigures reviewFigures) {
      Map<String, Long> days = new LinkedHashMap<>();
      for (Stage stage : Stage.values()) {
        Optional.ofNullable(reviewFigures.days().get(stage))
            .ifPresent(n -> days.put(PartnershipComparisonResponse.code(stage), n));
      }
      Map<String, Integer> concerns = new LinkedHashMap<>();
      Arrays.stream(ScrutinyConcern.values())
          .filter(c -> c.in(reviewFigures) > 0)
          .forEach(c -> concerns.put(c.code(), c.in(reviewFigures)));
      return new Review(
          reviewFigures.reference(),
          reviewFigures.review(),
          reviewFigures.concept(),
          reviewFigures.received(),
          days,
          reviewFigures.decided().stream().sorted().toList(),
          reviewFigures.limits().inTime(),
          concerns);
    }
  }
}
