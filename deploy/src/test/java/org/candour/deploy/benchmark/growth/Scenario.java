package org.candour.deploy.benchmark.growth;

import java.util.List;
import java.util.function.BiFunction;

/**
 * A kind of input, and the requests that are timed on it.
 *
 * @param unit what the sizes count
 * @param sizes the usual size, followed by sizes that are each ten times the last
 * @param generator fills an empty partnership with an input of a size
 * @param rows in the order in which they run, so the writes come last
 */
record Scenario<T>(
    String unit,
    List<Integer> sizes,
    BiFunction<Partnership, Integer, T> generator,
    List<Row<T>> rows) {
  static <T> Scenario<T> of(
      int usual, String unit, BiFunction<Partnership, Integer, T> generator, List<Row<T>> rows) {
    return new Scenario<>(unit, List.of(usual, 10 * usual), generator, rows);
  }

  /** Adds a hundred times the usual size, where a fixed cost could hide growth at ten times. */
  Scenario<T> andTenTimesMore() {
    return new Scenario<>(
        unit, List.of(sizes.get(0), sizes.get(1), 10 * sizes.get(1)), generator, rows);
  }

  /** Keeps the rows whose name or unit contains any of these texts. */
  Scenario<T> only(List<String> texts) {
    return new Scenario<>(
        unit,
        sizes,
        generator,
        rows.stream()
            .filter(
                row ->
                    texts.stream()
                        .anyMatch(text -> row.name().contains(text) || unit.contains(text)))
            .toList());
  }
}
