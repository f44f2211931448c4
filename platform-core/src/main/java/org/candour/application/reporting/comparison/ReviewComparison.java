package org.candour.application.reporting.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/**
 * Statistics for one kind of review in one partnership, safe to show beside another partnership's.
 *
 * @param concept the kind of review, in shared terms
 * @param reviews the number received
 * @param stages the time taken to reach each stage; stages that none reached are omitted
 * @param concerns the number of reviews with each concern
 */
public record ReviewComparison(
    String partnership,
    String name,
    String concept,
    SuppressibleFigure reviews,
    Map<Stage, Days> stages,
    Map<ScrutinyConcern, SuppressibleFigure> concerns) {
  public ReviewComparison {
    stages = Map.copyOf(stages);
    concerns = Map.copyOf(concerns);
  }

  /**
   * Calendar days from referral to a stage.
   *
   * @param reached the number of reviews that reached it
   * @param fourInFive the 80th percentile. The maximum is not shown, because it could identify a
   *     single case
   */
  public record Days(
      SuppressibleFigure reached, SuppressibleFigure median, SuppressibleFigure fourInFive) {}

  /** Returns the statistics for each kind of review, in alphabetical order. */
  static List<ReviewComparison> of(String partnership, String name, List<ReviewFigures> all) {
    Map<String, List<ReviewFigures>> byConcept =
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewFigures::concept)));
    List<ReviewComparison> rows = new ArrayList<>();
    byConcept.forEach((concept, reviews) -> rows.add(of(partnership, name, concept, reviews)));
    return rows;
  }

  /** Returns the same without suppression, for a reader who may open every counted case. */
  static List<ReviewComparison> exact(String partnership, String name, List<ReviewFigures> all) {
    List<ReviewComparison> rows = new ArrayList<>();
    new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewFigures::concept)))
        .forEach(
            (concept, reviews) -> {
              Map<Stage, Days> stages = new EnumMap<>(Stage.class);
              for (Stage stage : Stage.values()) {
                long[] days = days(reviews, stage);
                if (days.length > 0) {
                  stages.put(
                      stage,
                      new Days(
                          SuppressibleFigure.shown(days.length),
                          SuppressibleFigure.shown(lowerMedian(days)),
                          SuppressibleFigure.shown(percentile80(days))));
                }
              }
              rows.add(
                  new ReviewComparison(
                      partnership,
                      name,
                      concept,
                      SuppressibleFigure.shown(reviews.size()),
                      stages,
                      Arrays.stream(ScrutinyConcern.values())
                          .collect(
                              Collectors.toMap(
                                  concern -> concern,
                                  concern ->
                                      SuppressibleFigure.shown(
                                          reviews.stream()
                                              .filter(review -> concern.in(review) > 0)
                                              .count())))));
            });
    return rows;
  }

  private static ReviewComparison of(
      String partnership, String name, String concept, List<ReviewFigures> reviews) {
    // with so few reviews, any further statistic could reveal one review's outcome
    boolean few = SuppressibleFigure.of(reviews.size()).suppressed();
    return new ReviewComparison(
        partnership,
        name,
        concept,
        SuppressibleFigure.of(reviews.size()),
        few ? Map.of() : stages(reviews),
        few ? Map.of() : concerns(reviews));
  }

  private static Map<Stage, Days> stages(List<ReviewFigures> reviews) {
    Map<Stage, Days> stages = new EnumMap<>(Stage.class);
    for (Stage stage : Stage.values()) {
      long[] days = days(reviews, stage);
      if (days.length > 0) {
        stages.put(
            stage,
            new Days(
                SuppressibleFigure.part(days.length, reviews.size()),
                median(days),
                percentile80Figure(days)));
      }
    }
    return stages;
  }

  /** Returns the sorted durations in days of the reviews that reached a stage. */
  static long[] days(List<ReviewFigures> reviews, Stage stage) {
    return reviews.stream()
        .filter(r -> r.days().containsKey(stage))
        .mapToLong(r -> r.days().get(stage))
        .sorted()
        .toArray();
  }

  private static SuppressibleFigure median(long[] sorted) {
    return SuppressibleFigure.from(sorted.length, lowerMedian(sorted));
  }

  /** Returns the lower median, so that the result is an actual value. */
  static long lowerMedian(long[] sorted) {
    return sorted[(sorted.length - 1) / 2];
  }

  private static SuppressibleFigure percentile80Figure(long[] sorted) {
    return SuppressibleFigure.from(sorted.length, percentile80(sorted));
  }

  /** Returns the 80th percentile. */
  static long percentile80(long[] sorted) {
    return sorted[(4 * sorted.length + 4) / 5 - 1];
  }

  private static Map<ScrutinyConcern, SuppressibleFigure> concerns(List<ReviewFigures> reviews) {
    return Arrays.stream(ScrutinyConcern.values())
        .collect(
            Collectors.toMap(
                c -> c,
                c ->
                    SuppressibleFigure.part(
                        reviews.stream().filter(r -> c.in(r) > 0).count(), reviews.size())));
  }
}
