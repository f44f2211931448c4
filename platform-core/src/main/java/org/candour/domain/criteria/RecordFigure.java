package org.candour.domain.criteria;

import java.util.Arrays;
import java.util.Optional;

/**
 * A number worked out from a review's record, which a condition can test. The list is closed: a
 * framework has no formulas.
 */
public enum RecordFigure {
  BUDGET("budget", "the review’s budget", Unit.PENCE),
  SPENT("spent", "the review’s total cost", Unit.PENCE),
  CANDIDATES("candidates", "the number of candidates to lead the review", Unit.COUNT),
  OPEN_DELAYS("open delays", "the number of open delays", Unit.COUNT),
  OPEN_ACTIONS("open actions", "the number of open actions", Unit.COUNT);

  /** What a figure measures. Only figures of one unit can be compared. */
  public enum Unit {
    COUNT,
    PENCE
  }

  private final String keyword;
  private final String displayText;
  private final Unit unit;

  RecordFigure(String keyword, String text, Unit unit) {
    this.keyword = keyword;
    this.displayText = text;
    this.unit = unit;
  }

  /** Finds a figure by its name in the framework language. */
  public static Optional<RecordFigure> named(String keyword) {
    return Arrays.stream(values()).filter(figure -> figure.keyword.equals(keyword)).findFirst();
  }

  public String keyword() {
    return keyword;
  }

  /** Returns its name as used in a sentence. */
  public String displayText() {
    return displayText;
  }

  public Unit unit() {
    return unit;
  }

  /** Returns its key among the facts, which cannot collide with a real fact id. */
  public String fact() {
    return "figure: " + keyword;
  }

  /** Formats an amount in this figure's unit. */
  public String format(long amount) {
    return unit == Unit.PENCE ? new Value.Money(amount).displayText() : Long.toString(amount);
  }
}
