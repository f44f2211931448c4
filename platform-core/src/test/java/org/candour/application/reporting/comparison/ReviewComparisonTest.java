package org.candour.application.reporting.comparison;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Limits;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Partnerships side by side")
class ReviewComparisonTest {

  @Test
  void say_of_four_reviews_only_that_they_are_fewer_than_five() {
    ReviewComparison row = compared(reviews(4, 1));
    assertTrue(row.reviews().suppressed());
    assertEquals(Map.of(), row.stages());
    assertEquals(Map.of(), row.concerns());
  }

  @Test
  void say_of_five_how_many_days_they_took() {
    ReviewComparison row = compared(reviews(5, 0));
    assertEquals(SuppressibleFigure.of(5), row.reviews());
    assertEquals(OptionalLong.of(12), row.stages().get(Stage.DECIDED).median().value());
    assertEquals(OptionalLong.of(13), row.stages().get(Stage.DECIDED).fourInFive().value());
  }

  @Test
  void say_nothing_of_a_stage_that_few_have_reached() {
    List<ReviewFigures> all =
        IntStream.range(0, 6)
            .mapToObj(i -> review(i < 4 ? Map.of(Stage.DECIDED, 10L + i) : Map.of(), 0))
            .toList();
    ReviewComparison.Days decided = compared(all).stages().get(Stage.DECIDED);
    assertTrue(decided.reached().suppressed());
    assertTrue(decided.median().suppressed());
    assertTrue(decided.fourInFive().suppressed());
  }

  @Test
  void suppress_a_small_count() {
    assertTrue(compared(reviews(9, 4)).concerns().get(ScrutinyConcern.LATE).suppressed());
    assertEquals(
        SuppressibleFigure.of(5), compared(reviews(10, 5)).concerns().get(ScrutinyConcern.LATE));
  }

  @Test
  void suppress_a_count_whose_complement_is_small() {
    assertTrue(compared(reviews(9, 5)).concerns().get(ScrutinyConcern.LATE).suppressed());
    assertEquals(
        SuppressibleFigure.of(9), compared(reviews(9, 9)).concerns().get(ScrutinyConcern.LATE));
    List<ReviewFigures> all =
        IntStream.range(0, 9)
            .mapToObj(i -> review(i < 6 ? Map.of(Stage.DECIDED, 10L + i) : Map.of(), 0))
            .toList();
    ReviewComparison.Days decided = compared(all).stages().get(Stage.DECIDED);
    assertTrue(decided.reached().suppressed());
    assertEquals(OptionalLong.of(12), decided.median().value());
  }

  @Test
  void say_that_nothing_was_found() {
    assertEquals(
        OptionalLong.of(0), compared(reviews(9, 0)).concerns().get(ScrutinyConcern.LATE).value());
  }

  private static ReviewComparison compared(List<ReviewFigures> all) {
    return ReviewComparison.of("northshire", "Northshire", all).get(0);
  }

  /** Creates reviews decided on consecutive days from day 10, the given number of them late. */
  private static List<ReviewFigures> reviews(int count, int late) {
    return IntStream.range(0, count)
        .mapToObj(i -> review(Map.of(Stage.DECIDED, 10L + i), i < late ? 1 : 0))
        .toList();
  }

  private static ReviewFigures review(Map<Stage, Long> days, int late) {
    return new ReviewFigures(
        "N-1",
        "review-1",
        "rapid review",
        LocalDate.of(2026, 1, 14),
        days,
        Set.of(),
        new Limits(3, late, 0),
        0,
        0,
        0,
        0,
        0);
  }
}
