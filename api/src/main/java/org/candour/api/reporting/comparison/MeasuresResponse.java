package org.candour.api.reporting.comparison;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.api.reporting.board.ExceptionResponse;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ExceptionItem;

/** Every measure of each partnership in a comparison. */
public record MeasuresResponse(
    LocalDate from,
    LocalDate to,
    String type,
    List<String> types,
    List<String> notes,
    List<Compared> partnerships)
    implements JsonResponse {

  public static MeasuresResponse of(Comparison comparison) {
    ReportPeriod period = comparison.years().period();
    return new MeasuresResponse(
        period.first(),
        period.last(),
        comparison.concept(),
        comparison.concepts(),
        comparison.notes(),
        comparison.partnerships().stream().map(Compared::of).toList());
  }

  /** One partnership's figures. */
  public record Compared(
      String partnership,
      String name,
      List<Total> measures,
      List<OutcomesResponse.Share> outcomes,
      Optional<ExceptionResponse.Counts> exceptions,
      List<ExceptionResponse.Review> withExceptions) {
    static Compared of(PartnershipFigures figures) {
      return new Compared(
          figures.partnership(),
          figures.name(),
          Stream.of(Measure.values())
              .filter(figures::shows)
              .map(
                  measure ->
                      new Total(
                          WireCodes.of(measure),
                          measure.label(),
                          measure.definition(),
                          figures.count(measure)))
              .toList(),
          figures.outcomes().entrySet().stream()
              .map(
                  outcome ->
                      new OutcomesResponse.Share(outcome.getKey(), Optional.of(outcome.getValue())))
              .toList(),
          figures.exceptions().map(ExceptionResponse.Counts::of),
          Stream.of(ExceptionItem.Kind.values())
              .flatMap(kind -> figures.listed(kind).stream())
              .map(ExceptionResponse.Review::of)
              .toList());
    }
  }

  public record Total(String measure, String label, String definition, int value) {}
}
