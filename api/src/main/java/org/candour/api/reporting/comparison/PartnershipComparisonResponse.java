package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reporting.comparison.ReviewComparison;
import org.candour.application.reporting.comparison.ScrutinyConcern;
import org.candour.application.reporting.comparison.SuppressibleFigure;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/**
 * Statistics compared across partnerships by common review type and stage, with small numbers
 * suppressed.
 */
public record PartnershipComparisonResponse(LocalDate from, LocalDate to, List<Row> rows)
    implements JsonResponse {

  static PartnershipComparisonResponse of(
      LocalDate from, LocalDate to, List<ReviewComparison> all) {
    return new PartnershipComparisonResponse(from, to, all.stream().map(Row::of).toList());
  }

  /**
   * A number, or the threshold if it is suppressed because it, or its remainder of the total, is
   * too small.
   */
  public record Shown(Optional<Long> value, Optional<Integer> fewerThan) {
    static Shown of(SuppressibleFigure figure) {
      return figure.value().isPresent()
          ? new Shown(Optional.of(figure.value().getAsLong()), Optional.empty())
          : new Shown(Optional.empty(), Optional.of(SuppressibleFigure.FEW));
    }
  }

  /** Calendar days from referral to a stage. */
  public record Days(Shown reached, Shown median, Shown fourInFive) {}

  /** The statistics for one review type in one partnership. */
  public record Row(
      String partnership,
      String name,
      String concept,
      Shown reviews,
      Map<String, Days> stages,
      Map<String, Shown> concerns) {
    static Row of(ReviewComparison row) {
      Map<String, Days> stages = new LinkedHashMap<>();
      for (Stage stage : Stage.values()) {
        Optional.ofNullable(row.stages().get(stage))
            .ifPresent(
                d ->
                    stages.put(
                        code(stage),
                        new Days(
                            Shown.of(d.reached()),
                            Shown.of(d.median()),
                            Shown.of(d.fourInFive()))));
      }
      Map<String, Shown> concerns = new LinkedHashMap<>();
      for (ScrutinyConcern concern : ScrutinyConcern.values()) {
        Optional.ofNullable(row.concerns().get(concern))
            .ifPresent(figure -> concerns.put(concern.code(), Shown.of(figure)));
      }
      return new Row(
          row.partnership(), row.name(), row.concept(), Shown.of(row.reviews()), stages, concerns);
    }
  }

  static String code(Stage stage) {
    return stage.name().toLowerCase(Locale.ROOT);
  }
}
