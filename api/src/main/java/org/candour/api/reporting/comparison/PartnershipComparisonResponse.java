package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.reporting.comparison.Elapsed;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.scrutiny.ReviewFigures.Stage;

/**
 * The stages and concerns of the live referrals received between two dates, by partnership and
 * type.
 */
public record PartnershipComparisonResponse(LocalDate from, LocalDate to, List<Row> rows)
    implements JsonResponse {

  static PartnershipComparisonResponse of(
      LocalDate from, LocalDate to, List<PartnershipFigures> all) {
    return new PartnershipComparisonResponse(
        from,
        to,
        all.stream()
            .flatMap(each -> each.byType().entrySet().stream())
            .map(type -> Row.of(type.getKey(), type.getValue()))
            .toList());
  }

  /** A number. None is withheld, so {@code fewerThan} is always absent. */
  public record Shown(Optional<Long> value, Optional<Integer> fewerThan) {
    static Shown of(long value) {
      return new Shown(Optional.of(value), Optional.empty());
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
    static Row of(String concept, PartnershipFigures figures) {
      Map<String, Days> stages = new LinkedHashMap<>();
      for (Stage stage : Stage.values()) {
        Elapsed days = figures.toStage(stage);
        if (days.reached() > 0) {
          stages.put(
              WireCodes.of(stage),
              new Days(
                  Shown.of(days.reached()),
                  Shown.of(days.roundedMedian().orElseThrow()),
                  Shown.of(days.fourInFive().orElseThrow())));
        }
      }
      Map<String, Shown> concerns = new LinkedHashMap<>();
      for (Concern concern : Concern.values()) {
        concerns.put(WireCodes.of(concern), Shown.of(figures.count(Measure.of(concern))));
      }
      return new Row(
          figures.partnership(),
          figures.name(),
          concept,
          Shown.of(figures.count(Measure.REFERRALS)),
          stages,
          concerns);
    }
  }
}
