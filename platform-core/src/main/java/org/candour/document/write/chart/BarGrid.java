package org.candour.document.write.chart;

import java.util.List;
import java.util.OptionalLong;

/** A grid of small bars on one scale, such as themes by year. With one column it is a bar chart. */
public record BarGrid(List<String> columns, List<Line> lines) implements Plot {

  public BarGrid {
    columns = List.copyOf(columns);
    lines = List.copyOf(lines);
  }

  /**
   * One row of the grid.
   *
   * @param values one for each column; empty if it is withheld
   * @param highlighted whether the headline is about this line
   */
  public record Line(String label, List<OptionalLong> values, boolean highlighted) {
    public Line {
      values = List.copyOf(values);
    }
  }

  @Override
  public List<LegendEntry> legend() {
    return List.of();
  }
}
