package org.candour.quorum.vote;

import org.candour.quorum.Bar;
import org.candour.quorum.SeatClass;

/**
 * One threshold that a vote must reach.
 *
 * @param of the seats whose votes it counts
 * @param byWeight whether it sums vote weights instead of counting people
 */
public record Hurdle(Bar bar, SeatClass of, boolean byWeight) {
  /** Describes the threshold, such as "at least two thirds of the weight". */
  public String words() {
    return bar.words() + " of " + what();
  }

  /**
   * Describes what is counted: "the weight", "the people", "the people in seats of the statutory
   * partners".
   */
  String what() {
    String noun = byWeight ? "the weight" : "the people";
    return of.tag().isEmpty() ? noun : noun + " in " + of.words();
  }
}
