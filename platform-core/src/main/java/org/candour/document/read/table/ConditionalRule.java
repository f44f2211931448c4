package org.candour.document.read.table;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A conditional format.
 *
 * @param stops whether later rules are ignored when it holds
 */
record ConditionalRule(Condition condition, CellFormat format, boolean stops) {
  /** Icons or bars that are shown in place of numbers. */
  static final ConditionalRule NO_NUMBERS =
      new ConditionalRule(Condition.ALWAYS, CellFormat.NONE.withCode(";;;@"), false);

  private static final int MAX_OUTCOMES = 256;

  /** One of the colours of a scale, which only numbers take. */
  static ConditionalRule shade(@Nullable Integer colour) {
    return new ConditionalRule(
        (grid, row, column) ->
            grid.at(row, column).number() == null ? Optional.of(false) : Optional.empty(),
        CellFormat.colours(null, colour),
        false);
  }

  /** Returns each format that the rules may give a cell. In the first, no undecided rule holds. */
  static List<CellFormat> outcomes(
      List<ConditionalRule> rules, SheetGrid grid, int row, int column) {
    List<CellFormat> outcomes = List.of(CellFormat.NONE);
    for (int i = rules.size() - 1; i >= 0; i--) {
      ConditionalRule rule = rules.get(i);
      Optional<Boolean> holds = rule.condition.test(grid, row, column);
      if (holds.orElse(true)) {
        Stream<CellFormat> applied =
            rule.stops ? Stream.of(rule.format) : outcomes.stream().map(rule.format::over);
        outcomes =
            (holds.isPresent() ? applied : Stream.concat(outcomes.stream(), applied))
                .distinct()
                .toList();
      }
      if (outcomes.size() > MAX_OUTCOMES) {
        return List.of(CellFormat.NONE, CellFormat.NONE.with(CellFormat.Trait.HIDDEN, true));
      }
    }
    return outcomes;
  }
}
