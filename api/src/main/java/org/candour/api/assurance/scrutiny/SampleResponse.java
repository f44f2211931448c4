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
    List<Case> cases,
    Optional<Again> repeated)
    implements JsonResponse {

  static SampleResponse of(SampleView view) {
    return new SampleResponse(
        Row.of(view.row()),
        view.populationHash(),
        view.drawn(),
        view.cases().stream().map(Case::of).toList(),
        view.repeated().map(Again::of));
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

  /** A case in the sample. */
  public record Case(
      String reference,
      String number,
      Optional<LocalDate> received,
      List<String> concepts,
      int notes) {
    static Case of(SampleView.Drawn drawn) {
      return new Case(
          drawn.reference(), drawn.number(), drawn.received(), drawn.concepts(), drawn.notes());
    }
  }

  /** The result of repeating the draw. */
  public record Again(boolean same, int population, int added, int gone) {
    static Again of(SampleView.Repeated repeated) {
      return new Again(repeated.same(), repeated.population(), repeated.added(), repeated.gone());
    }
  }
}
