package org.candour.web.reporting.comparison;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.candour.application.reporting.comparison.ReviewComparison;
import org.candour.application.reporting.comparison.ScrutinyConcern;
import org.candour.application.reporting.comparison.SuppressibleFigure;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/**
 * View model of the comparison of partnerships, by kind of review.
 *
 * @param period the period, worded to follow "received in"
 */
public record PartnershipComparisonPage(
    String period, List<Link> periods, List<String> concerns, List<Kind> kinds) {
  public record Kind(String id, String name, List<Row> rows) {}

  /** One partnership. */
  public record Row(
      String name, String href, String reviews, List<String> stages, List<String> concerns) {}

  public static PartnershipComparisonPage of(
      List<ReviewComparison> all, ReportingPeriodChoice period, List<Link> periods) {
    Map<String, List<ReviewComparison>> byConcept =
        new TreeMap<>(all.stream().collect(Collectors.groupingBy(ReviewComparison::concept)));
    List<Kind> kinds = new ArrayList<>();
    byConcept.forEach(
        (concept, rows) ->
            kinds.add(
                new Kind(
                    "kind-" + (kinds.size() + 1),
                    capitalise(concept),
                    rows.stream().map(r -> row(r, period)).toList())));
    return new PartnershipComparisonPage(
        period.label(),
        periods,
        Arrays.stream(ScrutinyConcern.values()).map(ScrutinyConcern::label).toList(),
        kinds);
  }

  public static String capitalise(String text) {
    return text.substring(0, 1).toUpperCase(Locale.UK) + text.substring(1);
  }

  private static Row row(ReviewComparison row, ReportingPeriodChoice period) {
    String address = Urls.of("p", row.partnership(), "scrutiny");
    return new Row(
        row.name(),
        period.code().isEmpty() ? address : address + "?received=" + period.code(),
        format(row.reviews()),
        Arrays.stream(Stage.values()).map(s -> days(row, s)).toList(),
        Arrays.stream(ScrutinyConcern.values()).map(c -> concernCount(row, c)).toList());
  }

  private static String days(ReviewComparison row, Stage stage) {
    return Optional.ofNullable(row.stages().get(stage))
        .map(d -> format(d.median()) + " (80% within " + format(d.fourInFive()) + ")")
        .orElse("None yet");
  }

  private static String concernCount(ReviewComparison row, ScrutinyConcern concern) {
    return Optional.ofNullable(row.concerns().get(concern))
        .map(PartnershipComparisonPage::format)
        .orElse("0");
  }

  private static String format(SuppressibleFigure figure) {
    return Long.toString(figure.value().orElseThrow());
  }
}
