package org.candour.document.write.chart;

import java.util.List;
import java.util.OptionalInt;

/**
 * A dot for each item against a limit, in one or more lanes on the same axis. Each dot is one case,
 * so it is only for a reader who may see exact numbers.
 */
public record DotPlot(List<Lane> lanes, String axis) implements Plot {

  static final LegendEntry ON_TIME =
      new LegendEntry("On time", Tone.BLUE, LegendEntry.Symbol.CIRCLE);
  static final LegendEntry LATE = new LegendEntry("Late", Tone.RED, LegendEntry.Symbol.DIAMOND);

  public DotPlot {
    lanes = List.copyOf(lanes);
  }

  /**
   * One row of dots, with its own limit.
   *
   * @param label empty text for a plot with one lane
   * @param limit the last value that is on time, if one is set
   * @param limitLabel such as "Limit: day 15" or "Limit not set"
   */
  public record Lane(
      String label, String detail, OptionalInt limit, String limitLabel, List<Dot> dots) {
    public Lane {
      dots = List.copyOf(dots);
    }
  }

  /** An item. Lateness is separate from the value because an item may have had its own limit. */
  public record Dot(int value, boolean late) {}

  @Override
  public List<LegendEntry> legend() {
    return List.of(ON_TIME, LATE);
  }
}
