package org.candour.application.reporting.board;

import org.candour.application.reporting.smallnumbers.Count;

/** Writes a number with its noun. */
final class Plural {

  private Plural() {}

  static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** A withheld count that is not known to be small becomes "some". */
  static String of(Count count, String noun) {
    if (count.withheld()) {
      return (count.few() ? count.text() : "some") + " " + noun + "s";
    }
    return of(count.value().getAsLong(), noun);
  }
}
