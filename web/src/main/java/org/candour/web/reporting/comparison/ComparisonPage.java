package org.candour.web.reporting.comparison;

import java.util.List;
import java.util.Optional;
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
    List<Card> charts,
    Card exceptions,
    List<String> notes,
    String definitions,
    List<Link> lists) {

  /**
   * A chart with the links to the cases behind it.
   *
   * @param lead the link that follows from the headline
   * @param linksLabel names the other links, which are folded away
   */
  public record Card(ChartCard figure, Optional<Link> lead, String linksLabel, List<Link> links) {
    static Card of(Chart chart) {
      return of(chart, "", List.of());
    }

    static Card of(Chart chart, String linksLabel, List<Link> links) {
      return new Card(ChartCard.of(chart), Optional.empty(), linksLabel, links);
    }
  }

  public static ComparisonPage of(Comparison comparison) {
    List<Chart> charts = comparison.charts();
    ComparisonFilter filter = ComparisonFilter.of(comparison);
    Stream<Link> late =
        Leaders.of(comparison.partnerships(), each -> each.count(Measure.LATE)).stream()
            .map(
                each ->
                    Link.to(
                        "See the late referrals in " + each.name(),
                        listUrl(each) + filter.queryFor(Measure.LATE)));
    return new ComparisonPage(
        filter,
        List.of(
            new Card(
                ChartCard.of(charts.get(0)),
                AuditLinks.leading(comparison, filter),
                "Audit another outcome",
                AuditLinks.ofOtherOutcomes(comparison, filter)),
            Card.of(
                charts.get(1),
                "See or audit the late referrals",
                Stream.concat(late, AuditLinks.ofLate(comparison, filter).stream()).toList()),
            Card.of(charts.get(2)),
            Card.of(charts.get(3))),
        Card.of(
            comparison.exceptions(),
            "See a partnership’s exceptions",
            listed(comparison)
                .map(
                    each -> Link.to("Exceptions in " + each.name(), listUrl(each) + filter.query()))
                .toList()),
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
