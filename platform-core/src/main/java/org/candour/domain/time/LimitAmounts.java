package org.candour.domain.time;

import java.util.Locale;
import org.candour.domain.rule.Plural;

/** Validates and formats the number in a time limit. */
final class LimitAmounts {
  /** The smallest number with a thousands separator. Smaller ones skip the slow formatter. */
  private static final int GROUPED = 1_000;

  private LimitAmounts() {}

  static void check(int count, int least) {
    if (count < least || count > Limit.MAX_AMOUNT) {
      throw new IllegalArgumentException(
          "A limit must be between " + least + " and " + Limit.MAX_AMOUNT + ", not " + count);
    }
  }

  static String format(int count, String unit) {
    String number = count < GROUPED ? Integer.toString(count) : grouped(count);
    return number + " " + Plural.choose(count, unit, unit + "s");
  }

  private static String grouped(int count) {
    return String.format(Locale.UK, "%,d", count);
  }
}
