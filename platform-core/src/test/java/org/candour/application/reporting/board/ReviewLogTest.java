package org.candour.application.reporting.board;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.summary.ReviewSummary.Decision;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The review log pairs an outcome with its own date")
class ReviewLogTest {
  private static final LocalDate FIRST = LocalDate.of(2026, 6, 17);
  private static final LocalDate AGAIN = LocalDate.of(2027, 4, 20);
  private static final Decision NO_REVIEW =
      new Decision("none", "No review", Set.of(), Optional.of(FIRST));
  private static final Decision CHANGED =
      new Decision(
          "full",
          "Full review",
          Set.of(),
          Optional.of(FIRST),
          false,
          Optional.of(new Decision.Change(AGAIN, NO_REVIEW)),
          Optional.empty());

  private static List<Object> decidedAndOutcome(Decision decision, LocalDate inYear) {
    ReviewSummary review =
        new ReviewSummary(
            "case",
            "R-1",
            "review-1",
            ReviewSummary.Kind.REVIEW,
            "rapid",
            "Rapid",
            "",
            FIRST.minusDays(10),
            Optional.of(decision),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    ReportPeriod year = ReportPeriod.containing(inYear, Month.APRIL, ReportPeriod.YEAR);
    List<Object> cells =
        new ReviewLog.Entry(review, "", "", Optional.empty(), true, AGAIN, year).cells();
    return List.of(
        cells.get(ReviewLog.COLUMNS.indexOf("Decided")),
        cells.get(ReviewLog.COLUMNS.indexOf("Outcome")));
  }

  @Test
  void an_earlier_year_keeps_the_outcome_that_its_figures_count() {
    assertThat(decidedAndOutcome(CHANGED, FIRST))
        .containsExactly(FIRST, "No review. Decided again on 20 April 2027: Full review");
  }

  @Test
  void the_year_of_the_change_says_when_it_was_first_decided() {
    assertThat(decidedAndOutcome(CHANGED, AGAIN))
        .containsExactly(AGAIN, "Full review. First decided on 17 June 2026: No review");
  }

  @Test
  void a_decision_that_stands_is_shown_once() {
    assertThat(decidedAndOutcome(NO_REVIEW, AGAIN)).containsExactly(FIRST, "No review");
  }
}
