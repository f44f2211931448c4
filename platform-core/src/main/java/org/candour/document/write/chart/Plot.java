package org.candour.document.write.chart;

import java.util.List;

/** The data of a chart's picture. */
public sealed interface Plot permits StackedBars, BarGrid {

  List<LegendEntry> legend();
}
