package org.candour.application.reporting.comparison;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.ExceptionCounts;
import org.candour.document.write.chart.Chart;
import org.candour.engine.summary.ExceptionItem.Kind;

/** Compares each kind of exception as a share of the reviews in which it could be measured. */
record ExceptionShares(Comparison comparison) {

  Chart chart() {
    String topic = "Exceptions, " + comparison.years().label();
    if (comparison.compared().stream()
        .allMatch(each -> each.exceptions().filter(counts -> counts.reviews() == 0).isPresent())) {
      return Chart.empty(topic, "No review was open", "");
    }
    return new Chart(
        topic,
        "The share of reviews with each kind of exception",
        Optional.empty(),
        Stream.concat(Stream.of("Partnership"), Stream.of(Kind.values()).map(Kind::label)).toList(),
        comparison.compared().stream().map(ExceptionShares::row).toList(),
        "Each share is of the reviews that were open in the period, and whose records can show that kind.");
  }

  private static List<String> row(PartnershipFigures figures) {
    Stream<String> shares =
        figures
            .exceptions()
            .map(counts -> counts.kinds().stream().map(ExceptionShares::share))
            .orElseGet(() -> Stream.of(Kind.values()).map(kind -> PartnershipFigures.HIDDEN));
    return Stream.concat(Stream.of(figures.shortName()), shares).toList();
  }

  private static String share(ExceptionCounts.OfKind kind) {
    return kind.isMeasured()
        ? Math.round(100.0 * kind.reviews() / kind.measured()) + "%, " + kind.shareText()
        : kind.shareText();
  }
}
