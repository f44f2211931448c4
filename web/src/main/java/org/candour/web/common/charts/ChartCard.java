package org.candour.web.common.charts;

import java.util.List;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.chart.Plot;
import org.candour.web.common.SafeHtml;

/** A chart for the {@code #chart} macro. */
public record ChartCard(Chart chart, SafeHtml svg, List<Key> legend) {

  /** An entry of the legend. */
  public record Key(SafeHtml symbol, String label) {}

  public static ChartCard of(Chart chart) {
    return new ChartCard(
        chart,
        new SafeHtml(chart.toHtml().orElse("")),
        chart.plot().map(Plot::legend).orElse(List.of()).stream()
            .map(entry -> new Key(new SafeHtml(entry.toSvg()), entry.label()))
            .toList());
  }
}
