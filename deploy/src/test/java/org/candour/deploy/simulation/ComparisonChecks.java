package org.candour.deploy.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.api.reporting.comparison.MeasuresResponse;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.ReviewCategories;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.StackedBars;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;

/** Reads Compare and its downloads, if the reader may. */
record ComparisonChecks(World world, Reading reading) {

  private static final Set<String> BY_OUTCOME = Set.of("learning review", "statutory review");

  void page() {
    compare(Comparison.ALL_TYPES)
        .ifPresent(
            all -> {
              page(all, reading);
              for (String concept : all.concepts()) {
                page(
                    compare(concept).orElseThrow(),
                    reading.of(
                        Tally.Scope.of(
                            concept,
                            review ->
                                ReviewCategories.of(review.type).contains(concept)
                                    || review
                                        .outcomeOn(reading.period().last())
                                        .filter(any -> BY_OUTCOME.contains(concept))
                                        .filter(
                                            option ->
                                                option
                                                    .concepts()
                                                    .contains(concept.replace(' ', '-')))
                                        .filter(
                                            option ->
                                                !review.decided.isAfter(reading.period().last()))
                                        .isPresent())));
              }
            });
  }

  private static void page(Comparison comparison, Reading reading) {
    Reading page = reading.in("Compare");
    comparison.charts().forEach(chart -> chart(chart, page));
    new ShownExceptionChecks(page, comparison.partnerships().get(0).figures().reviewsAndWaiting())
        .comparison(comparison);
    comparison.notes().forEach(page::expectSentences);
    page.expectSentences(comparison.definitions(comparison.charts()));
    MeasuresResponse.Compared response = MeasuresResponse.of(comparison).partnerships().get(0);
    Reading api = reading.in("Compare API");
    api.expectRows(
        response.measures().stream()
            .map(each -> List.of(each.label(), String.valueOf(each.value())))
            .toList(),
        0);
    api.expect(
        response.outcomes().stream().mapToLong(share -> share.decisions().orElseThrow()).sum(),
        Measure.DECISIONS);
  }

  private static void chart(Chart chart, Reading reading) {
    reading.expectSentences(chart.headline());
    reading.expectSentences(chart.note());
    table(chart.columns(), chart.rows(), reading);
    if (chart.plot().orElse(null) instanceof StackedBars bars) {
      bars.bars().forEach(bar -> bar(bars, bar, reading));
    }
  }

  private static void bar(StackedBars bars, StackedBars.Bar bar, Reading all) {
    boolean byType = bars.axis().equals("Share of time limits");
    String[] detail = bar.detail().split(", (?=\\d+ still overdue$)", -1);
    Reading reading = byType ? all.ofType(detail[0]) : all;
    if (byType && detail.length > 1) {
      cell("Still overdue at the end", detail[1].replaceAll("\\D", ""), reading);
    }
    long total = Math.round(bar.parts().stream().mapToDouble(StackedBars.Part::value).sum());
    if (!byType) {
      reading.expectEqual(bar.detail(), bar.detail().replaceAll("\\D", ""), total);
    }
    for (StackedBars.Part part : bar.parts()) {
      String label = bars.legend().get(part.series()).label();
      String count = String.valueOf(Math.round(part.value()));
      cell(label, count, reading);
      reading.expectEqual(
          label,
          part.text(),
          part.text().endsWith("%") ? Math.round(100 * part.value() / total) + "%" : count);
    }
  }

  /** Each row begins with the name of the partnership. */
  private static void table(List<String> headings, List<List<String>> rows, Reading reading) {
    boolean byType = headings.contains("Type of review");
    for (List<String> row : rows) {
      Reading own = byType ? reading.ofType(row.get(1)) : reading;
      for (int column = byType ? 2 : 1; column < row.size(); column++) {
        String shown = row.get(column);
        if (byType && shown.equals("Not measured")) {
          own.expect(0, Measure.ON_TIME, Measure.LATE);
        } else {
          cell(headings.get(column), shown, own);
        }
      }
    }
    if (byType) {
      reading.require(
          rows.stream()
              .map(row -> row.get(1))
              .toList()
              .containsAll(reading.types(Measure.ON_TIME, Measure.LATE)),
          "a type that was timed has no row in " + rows);
    }
  }

  private static void cell(String heading, String shown, Reading reading) {
    switch (heading) {
      case "Median calendar days to a decision" ->
          reading.expectMedian(shown, Measure.DECISIONS, review -> review.decided);
      case "Median days to conclude" ->
          reading.expectMedian(shown, Measure.REVIEWS_CONCLUDED, TalliedReview::concluded);
      case "Median days to publish" ->
          reading.expectMedian(shown, Measure.REVIEWS_PUBLISHED, review -> review.published);
      case "Still overdue at the end" ->
          reading.expectEqual(
              heading,
              shown,
              reading
                  .reviews(Measure.OPEN)
                  .filter(review -> review.isOverdueOn(reading.end()))
                  .count());
      case "Under way and overdue" ->
          reading.expectEqual(
              heading,
              shown,
              reading
                  .reviews(Measure.REVIEWS_UNDER_WAY)
                  .filter(review -> review.missedBy(reading.end()).isPresent())
                  .count());
      case "Own limit" ->
          reading.expectLimit(
              shown,
              Measure.REFERRALS,
              Measure.DECISIONS,
              Measure.OPEN,
              Measure.ON_TIME,
              Measure.LATE);
      default ->
          Stream.of(Measure.values())
              .filter(measure -> measure.label().equals(heading))
              .findFirst()
              .ifPresentOrElse(
                  measure -> reading.expect(shown, measure),
                  () -> outcome(heading, shown, reading));
    }
  }

  private static void outcome(String heading, String shown, Reading reading) {
    Map<String, Long> outcomes =
        Reading.frequencies(
            reading
                .reviews(Measure.DECISIONS)
                .map(
                    review ->
                        review.outcomeOn(reading.period().last()).stream()
                            .flatMap(option -> option.concepts().stream())
                            .filter(concept -> !concept.equals("joint-review"))
                            .sorted()
                            .findFirst()
                            .orElse("other-or-not-recorded")));
    String concept = heading.replace("Outcome: ", "").toLowerCase(Locale.UK).replace(' ', '-');
    reading.expectEqual(heading, shown, Objects.toString(outcomes.get(concept), "no such figure"));
  }

  /** Its pictures are those of the page. */
  private static void passage(Passage passage, Reading reading) {
    if (passage instanceof Passage.Table table) {
      table(table.heads(), table.rows(), reading);
    } else if (passage instanceof Passage.KeyFigures key) {
      key.figures()
          .forEach(figure -> reading.expectSentences(figure.value() + " " + figure.caption()));
    } else if (!(passage instanceof Passage.Picture)) {
      PlainPassages.texts(passage).forEach(reading::expectSentences);
    }
  }

  void downloads() {
    compare(Comparison.ALL_TYPES)
        .ifPresent(
            all -> {
              all.toPaper().passages().stream()
                  .filter(passage -> !all.exceptions().toPassages().contains(passage))
                  .forEach(passage -> passage(passage, reading.in("Comparison paper")));
              Reading.sheet(all.toSpreadsheet(Measure.REFERRALS), "Figures")
                  .forEach(row -> spreadsheetRow(row, reading.in("Comparison spreadsheet")));
            });
  }

  private static void spreadsheetRow(List<String> row, Reading reading) {
    boolean byType = List.of(Measure.ON_TIME.label(), Measure.LATE.label()).contains(row.get(2));
    cell(row.get(2), row.get(3), byType ? reading.ofType(row.get(1)) : reading);
  }

  private Optional<Comparison> compare(String type) {
    return new ComparisonService(world.services().queries())
        .compare(reading.reader(), new Comparison.Choice(reading.period().id(), "1", type));
  }
}
