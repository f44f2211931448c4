package org.candour.web.assurance.scrutiny;

import java.util.List;
import java.util.Locale;
import org.candour.application.assurance.scrutiny.SampleView;
import org.candour.application.common.request.Caller;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * View model of the samples drawn so far.
 *
 * @param withheld a note that some figures are hidden from the user; empty if none are
 */
public record SampleList(String withheld, List<Row> rows) {
  static final String NOT_SHOWN = "Not available to you";

  public record Row(
      String href, String title, String when, String by, String population, String seed) {}

  static SampleList of(List<SampleView.Row> rows, Caller caller) {
    return new SampleList(
        withheld("these samples", rows), rows.stream().map(r -> row(r, caller)).toList());
  }

  private static Row row(SampleView.Row row, Caller caller) {
    return new Row(
        ScrutinyUrls.sample(caller, row.sequence()),
        title(row),
        LondonTime.format(row.at()),
        row.by() + ", " + row.capacity(),
        from(row),
        row.seed());
  }

  /**
   * Returns the title, with the number actually drawn if the user may see it. That may be fewer
   * than requested.
   */
  static String title(SampleView.Row row) {
    return "Sample of "
        + row.size()
            .flatMap(size -> row.population().map(all -> cases(Math.min(size, all))))
            .orElse("cases");
  }

  /** Describes the sampling frame, with the population size if the user may see it. */
  static String from(SampleView.Row row) {
    String text = row.source();
    return row.population()
        .map(all -> all + " " + text)
        .orElse(
            Sentence.capitalise(text) + ". Number of cases: " + NOT_SHOWN.toLowerCase(Locale.UK));
  }

  /** Explains why some figures are hidden; empty if none are. */
  static String withheld(String of, List<SampleView.Row> rows) {
    return rows.stream().allMatch(row -> row.population().isPresent())
        ? ""
        : "Some figures for "
            + of
            + " are hidden because they could reveal a case that you cannot see.";
  }

  static String cases(int number) {
    return Plural.count(number, "case");
  }
}
