package org.candour.application.reporting.smallnumbers;

import java.util.OptionalLong;

/**
 * A count as a reader may see it.
 *
 * @param value empty if it is withheld
 * @param few whether the reader may know that a withheld count is small. In a breakdown they may
 *     not, because that would narrow down the other withheld counts
 */
public record Count(OptionalLong value, boolean few) {

  static final Count FEW = new Count(OptionalLong.empty(), true);
  public static final Count WITHHELD = new Count(OptionalLong.empty(), false);

  public static Count exact(long value) {
    return new Count(OptionalLong.of(value), false);
  }

  public boolean withheld() {
    return value.isEmpty();
  }

  /** Returns the number, "fewer than 5" or "withheld". */
  public String text() {
    if (value.isPresent()) {
      return String.valueOf(value.getAsLong());
    }
    return few ? "fewer than " + SmallNumbers.THRESHOLD : "withheld";
  }
}
