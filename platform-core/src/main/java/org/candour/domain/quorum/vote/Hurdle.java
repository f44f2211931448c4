package org.candour.domain.quorum.vote;

import org.candour.domain.quorum.SeatClass;
import org.candour.domain.quorum.Threshold;

/**
 * One threshold that a vote must reach.
 *
 * @param of the seats whose votes it counts
 * @param byWeight whether it sums vote weights instead of counting people
 */
public record Hurdle(Threshold bar, SeatClass of, boolean byWeight) {
  /** Describes the threshold, such as "at least two thirds of the weight". */
  public String displayText() {
    return bar.displayText() + " of " + measureText();
  }

  /**
   * Describes what is counted: "the weight", "the people", "the people in seats of the statutory
   * partners".
   */
  String measureText() {
    String noun = byWeight ? "the weighted vote" : "the members";
    return of.tag().isEmpty() ? noun : noun + " in " + of.displayText();
  }
}
