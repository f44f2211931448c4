package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import org.candour.api.reporting.comparison.MeasuresResponse;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.ReviewCategories;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;

/** Reads Compare and its downloads, if the reader may. */
record ComparisonChecks(World world, Reading reading) {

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
                                        .outcome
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
    comparison.charts().forEach(reading.in("Compare")::expectChart);
    comparison.charts().forEach(chart -> medians(chart, reading.in("Compare")));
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

  private static void medians(Chart chart, Reading reading) {
    cell(chart, "Median calendar days to a decision")
        .ifPresent(
            shown -> reading.expectMedian(shown, Measure.DECISIONS, review -> review.decided));
    cell(chart, "Median days to conclude")
        .ifPresent(
            shown ->
                reading.expectMedian(shown, Measure.REVIEWS_CONCLUDED, TalliedReview::concluded));
    cell(chart, "Median days to publish")
        .ifPresent(
            shown ->
                reading.expectMedian(shown, Measure.REVIEWS_PUBLISHED, review -> review.published));
  }

  private static Optional<String> cell(Chart chart, String heading) {
    return Optional.of(chart.columns().indexOf(heading))
        .filter(column -> column >= 0)
        .map(column -> chart.rows().get(0).get(column));
  }

  void downloads() {
    compare(Comparison.ALL_TYPES)
        .ifPresent(
            all -> {
              reading.in("Comparison paper").expectPaper(all.toPaper());
              reading
                  .in("Comparison spreadsheet")
                  .expectRows(Reading.sheet(all.toSpreadsheet(Measure.REFERRALS), "Figures"), 2);
            });
  }

  private Optional<Comparison> compare(String type) {
    return new ComparisonService(world.services().queries())
        .compare(reading.reader(), new Comparison.Choice(reading.period().id(), "1", type));
  }
}
