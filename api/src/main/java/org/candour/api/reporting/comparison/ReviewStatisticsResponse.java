package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/** The individual reviews behind a partnership's statistics. */
public record ReviewStatisticsResponse(LocalDate from, LocalDate to, List<Review> reviews)
    implements JsonResponse {

  static ReviewStatisticsResponse of(LocalDate from, LocalDate to, PartnershipFigures all) {
    return new ReviewStatisticsResponse(
        from,
        to,
        all.figures().reviews().stream()
            .filter(all::canList)
            .map(review -> Review.of(review.conduct().orElseThrow()))
            .toList());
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
            .ifPresent(n -> days.put(WireCodes.of(stage), n));
      }
      Map<String, Integer> concerns = new LinkedHashMap<>();
      Arrays.stream(Concern.values())
          .filter(c -> reviewFigures.count(c) > 0)
          .forEach(c -> concerns.put(WireCodes.of(c), reviewFigures.count(c)));
      return new Review(
          reviewFigures.reference(),
          reviewFigures.review(),
          reviewFigures.concept(),
          reviewFigures.received(),
          days,
          reviewFigures.decided().stream().sorted().toList(),
          reviewFigures.limitsInTime(),
          concerns);
    }
  }
}
