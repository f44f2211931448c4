package org.candour.scrutiny;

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
public record Compared(
    String partnership,
    String name,
    String concept,
    Figure reviews,
    Map<Stage, Days> stages,
    Map<Concern, Figure> concerns) {
  public Compared {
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
  public record Days(Figure reached, Figure median, Figure fourInFive) {}

  /** Returns the statistics for each kind of review, in alphabetical order. */
  static List<Compared> of(String partnership, String name, List<ReviewFigures> all) {
    Map<String, List<ReviewFigures>> byConcept =
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewFigures::concept)));
    List<Compared> rows = new ArrayList<>();
    byConcept.forEach((concept, reviews) -> rows.add(of(partnership, name, concept, reviews)));
    return rows;
  }

  private static Compared of(
      String partnership, String name, String concept, List<ReviewFigures> reviews) {
    // with so few reviews, any further statistic could reveal one review's outcome
    boolean few = Figure.of(reviews.size()).suppressed();
    return new Compared(
        partnership,
        name,
        concept,
        Figure.of(reviews.size()),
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
            new Days(Figure.part(days.length, reviews.size()), median(days), fourInFive(days)));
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

  private static Figure median(long[] sorted) {
    return Figure.from(sorted.length, middle(sorted));
  }

  /** Returns the lower median, so that the result is an actual value. */
  static long middle(long[] sorted) {
    return sorted[(sorted.length - 1) / 2];
  }

  private static Figure fourInFive(long[] sorted) {
    return Figure.from(sorted.length, within(sorted));
  }

  /** Returns the 80th percentile. */
  static long within(long[] sorted) {
    return sorted[(4 * sorted.length + 4) / 5 - 1];
  }

  private static Map<Concern, Figure> concerns(List<ReviewFigures> reviews) {
    return Arrays.stream(Concern.values())
        .collect(
            Collectors.toMap(
                c -> c,
                c ->
                    Figure.part(
                        reviews.stream().filter(r -> c.in(r) > 0).count(), reviews.size())));
  }
}
