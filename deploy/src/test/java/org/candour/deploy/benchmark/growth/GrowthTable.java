package org.candour.deploy.benchmark.growth;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The results, as a Markdown table that is printed line by line while they are measured. */
final class GrowthTable {
  private static final double HIGHEST_RATIO = 12;
  private static final double AIM_MILLIS = 300;
  private static final String LINE = "| %-44s | %-38s | %7s | %7s | %5s | %s%n";

  private final List<String> failures = new ArrayList<>();
  private final PrintStream out;
  private int lines;
  private int overAim;

  GrowthTable(PrintStream out) {
    this.out = out;
  }

  void printHeadings() {
    out.printf(
        "%nMilliseconds of processor time for one request: service and database, without compilation%n%n");
    out.printf(LINE, "request", "sizes", "smaller", "larger", "ratio", "note |");
    out.println("|---|---|--:|--:|--:|---|");
  }

  /** Adds a line for each step from one size to the next. */
  void add(Scenario<?> scenario, Row<?> row, double[] millis) {
    for (int step = 0; step + 1 < millis.length; step++) {
      String sizes = sizes(scenario.sizes().subList(step, step + 2), scenario.unit());
      double ratio = millis[step + 1] / millis[step];
      List<String> notes = new ArrayList<>();
      if (!(ratio <= HIGHEST_RATIO)) {
        notes.add("GROWS TOO FAST");
        failures.add(format("%s, %s: the ratio is %.1f", row.name(), sizes, ratio));
      }
      if (step == 0 && millis[step] > AIM_MILLIS && row.kind() != Row.Kind.PACK) {
        notes.add(format("over %.0f ms", AIM_MILLIS));
        overAim++;
      }
      print(
          row.name(),
          sizes,
          format("%,.0f", millis[step]),
          format("%,.0f", millis[step + 1]),
          format("%.1f", ratio),
          String.join(", ", notes));
    }
  }

  /** Adds a row that was refused, ran out of time or lacked its content. */
  void addFailure(Scenario<?> scenario, Row<?> row, RuntimeException cause) {
    String sizes = sizes(scenario.sizes(), scenario.unit());
    String reason =
        cause.toString().replaceAll("\\s+", " ").replaceFirst("^\\S+StateException: ", "");
    failures.add(row.name() + ", " + sizes + ": " + reason);
    print(row.name(), sizes, "", "", "", "NOT MEASURED: " + reason);
  }

  void printSummary() {
    out.print(
        format(
            "%nOf %d lines, %d failed, and %d cost over %.0f ms at the usual size.%n",
            lines, failures.size(), overAim, AIM_MILLIS));
  }

  List<String> failures() {
    return List.copyOf(failures);
  }

  private void print(
      String name, String sizes, String smaller, String larger, String ratio, String note) {
    lines++;
    out.printf(LINE, name, sizes, smaller, larger, ratio, (note + " |").strip());
  }

  private static String sizes(List<Integer> sizes, String unit) {
    return sizes.stream().map(size -> format("%,d", size)).collect(Collectors.joining(" / "))
        + " "
        + unit;
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.UK, format, values);
  }
}
