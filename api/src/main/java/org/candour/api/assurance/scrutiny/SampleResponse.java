package org.candour.api.assurance.scrutiny;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.assurance.scrutiny.SampleView;

/**
 * An audit sample, with the result of repeating the draw.
 *
 * <p>If a conflict of interest excludes the caller from a case that may be counted in it, the
 * figures are omitted and only accessible cases are listed.
 *
 * @param drawn the number of cases drawn
 */
public record SampleResponse(
    Row sample,
    Optional<String> populationHash,
    Optional<Integer> drawn,
    List<SampleView.Drawn> cases,
    Optional<SampleView.Repeated> repeated)
    implements JsonResponse {

  static SampleResponse of(SampleView view) {
    return new SampleResponse(
        Row.of(view.row()), view.populationHash(), view.drawn(), view.cases(), view.repeated());
  }

  /** Samples, newest first. */
  public record All(List<Row> samples) implements JsonResponse {}

  /** The parameters with which a sample was drawn. */
  public record Row(
      long place,
      String by,
      String capacity,
      Instant at,
      LocalDate from,
      LocalDate to,
      Optional<String> concept,
      Optional<Integer> size,
      String seed,
      Optional<Integer> population) {
    static Row of(SampleView.Row row) {
      return new Row(
          row.sequence(),
          row.by(),
          row.capacity(),
          row.at(),
          row.frame().from(),
          row.frame().to(),
          row.frame().concept(),
          row.size(),
          row.seed(),
          row.population());
    }
  }
}
