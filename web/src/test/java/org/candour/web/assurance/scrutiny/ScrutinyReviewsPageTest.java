package org.candour.web.assurance.scrutiny;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.summary.ReviewSummary;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrutinyReviewsPageTest {
  private static final LocalDate RECEIVED = LocalDate.of(2026, 6, 1);

  @ParameterizedTest(name = "met on day {0}, screened out on {1}, ended on {2}, read on {3}: {4}")
  @CsvSource({
    "15,   ,   , 20, On time: 15 of 15",
    "16,   ,   , 20, Late: 16 of 15",
    "  ,   ,   , 15, Not measured",
    "  ,   ,   , 16, Overdue",
    "  ,   , 15, 20, Not measured",
    "  ,   , 16, 20, Missed",
    "  , 16,   , 20, Missed"
  })
  void says_how_a_review_stood_against_its_first_limit(
      @Nullable Integer met,
      @Nullable Integer screenedOut,
      @Nullable Integer ended,
      int read,
      String expected) {
    FirstLimit limit =
        new FirstLimit(
            RECEIVED,
            RECEIVED.plusDays(15),
            StatutoryClock.Unit.DAY,
            15,
            day(met).map(day -> new FirstLimit.Met(day, met)),
            day(screenedOut));
    ReviewSummary review =
        new ReviewSummary(
            "case",
            "T-1",
            "review-1",
            ReviewSummary.Kind.REVIEW,
            "rapid",
            "Rapid",
            "rapid review",
            RECEIVED,
            Optional.empty(),
            Optional.of(limit),
            Optional.empty(),
            Optional.empty(),
            day(ended),
            Optional.empty(),
            List.of(),
            List.of());

    assertThat(ScrutinyReviewsPage.timing(review, RECEIVED.plusDays(read))).isEqualTo(expected);
  }

  private static Optional<LocalDate> day(@Nullable Integer number) {
    return Optional.ofNullable(number).map(RECEIVED::plusDays);
  }
}
