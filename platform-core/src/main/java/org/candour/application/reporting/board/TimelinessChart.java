package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.figures.PolicyWords;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.document.write.chart.Chart;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.progress.FirstLimit;

/**
 * Tabulates, for the API, the reviews that completed the work under their first time limit in a
 * year, or ran past it.
 */
record TimelinessChart(Figures figures, ReviewSummaries reader, WorkingCalendar calendar) {

  private static final List<String> RESULTS =
      List.of(Measure.ON_TIME.label(), Measure.LATE.label());

  Chart chart() {
    String topic = "Timeliness in " + figures.period().label();
    List<CountedRow> measured =
        new PolicyWords(figures)
            .measured().stream().sorted(Comparator.comparingInt(this::used)).toList();
    String caveat = figures.timelinessCaveat();
    if (measured.isEmpty()) {
      return Chart.empty(
          topic,
          figures.only(review -> review.limit().isEmpty()).count(Measure.DECISIONS) == 0
              ? "No referral was due to be considered"
              : "A time limit is not set for these decisions",
          caveat);
    }
    String leftOut = caveat.isEmpty() ? "" : " " + caveat;
    return new Chart(
        topic,
        String.join(
            ". ",
            new PolicyWords(figures)
                .timeliness().stream().map(PolicyWords.Share::sentence).toList()),
        Optional.empty(),
        List.of("Review", "Time taken", "Its limit", "Result"),
        measured.stream().map(this::cells).toList(),
        Measure.ON_TIME.definition() + " " + Measure.LATE.explanation() + leftOut);
  }

  private List<String> cells(CountedRow row) {
    FirstLimit limit = limit(row);
    return List.of(
        reader.canSee(row.review())
            ? reader.forDisplay(row.review()).reference()
            : row.review().isWaiting() ? "A waiting referral" : "A review that you cannot open",
        limit.usedText(lastDay(row), calendar)
            + (limit.met().isEmpty() && row.review().limitStoppedOn().isEmpty() ? " so far" : ""),
        limit.lengthText(),
        RESULTS.get(isLate(row) ? 1 : 0));
  }

  private static FirstLimit limit(CountedRow row) {
    return row.review().limit().orElseThrow();
  }

  private int used(CountedRow row) {
    return limit(row).usedBy(lastDay(row), calendar);
  }

  private LocalDate lastDay(CountedRow row) {
    return row.review().limitStoppedOn().orElse(figures.day());
  }

  private static boolean isLate(CountedRow row) {
    return !limit(row).onTime().orElse(false);
  }
}
