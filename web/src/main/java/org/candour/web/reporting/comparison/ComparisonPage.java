package org.candour.web.reporting.comparison;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.reporting.comparison.Comparison;
import org.candour.application.reporting.comparison.ComparisonService;
import org.candour.application.reporting.comparison.Leaders;
import org.candour.application.reporting.comparison.PartnershipFigures;
import org.candour.application.reporting.figures.Measure;
import org.candour.document.write.chart.Chart;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.charts.ChartCard;

/** View model of the comparison. */
public record ComparisonPage(
    ComparisonFilter filter,
    List<ChartCard> charts,
    ChartCard exceptions,
    List<String> notes,
    String definitions,
    List<Link> lists) {

  public static ComparisonPage of(Comparison comparison) {
    List<Chart> charts = comparison.charts();
    ComparisonFilter filter = ComparisonFilter.of(comparison);
    Link[] late =
        Leaders.of(comparison.partnerships(), each -> each.count(Measure.LATE)).stream()
            .map(
                each ->
                    Link.to(
                        "See the late referrals in " + each.name(),
                        listUrl(each) + filter.queryFor(Measure.LATE)))
            .toArray(Link[]::new);
    return new ComparisonPage(
        filter,
        List.of(
            ChartCard.of(charts.get(0), AuditLinks.ofOutcomes(comparison, filter)),
            ChartCard.of(charts.get(1), AuditLinks.withLate(late, comparison, filter)),
            ChartCard.of(charts.get(2)),
            ChartCard.of(charts.get(3))),
        ChartCard.of(
            comparison.exceptions(),
            listed(comparison)
                .map(
                    each ->
                        Link.to(
                            "See those of " + each.name() + ".", listUrl(each) + filter.query()))
                .toArray(Link[]::new)),
        comparison.notes(),
        comparison.definitions(charts),
        listed(comparison)
            .map(each -> Link.to(each.name(), listUrl(each) + filter.queryFor(Measure.REFERRALS)))
            .toList());
  }

  /** Returns the partnerships whose own pages offer the chosen type. */
  private static Stream<PartnershipFigures> listed(Comparison comparison) {
    return comparison.partnerships().stream()
        .filter(
            each ->
                ComparisonService.chosenType(
                        ComparisonService.categories(List.of(each.caller().framework())),
                        comparison.concept())
                    .isPresent());
  }

  private static String listUrl(PartnershipFigures figures) {
    return Urls.of("p", figures.partnership(), "scrutiny");
  }
}
