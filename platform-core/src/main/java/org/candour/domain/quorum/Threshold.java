package org.candour.domain.quorum;

/**
 * A threshold: at least, or more than, a fraction or an absolute number.
 *
 * @param whole the denominator; 0 if {@code part} is an absolute number
 * @param more whether it must be exceeded rather than reached
 */
public record Threshold(int part, int whole, boolean more) {
  public Threshold {
    if (part < 1 || whole < 0 || (whole > 0 && (part > whole || (more && part == whole)))) {
      throw new IllegalArgumentException("a share is more than none and no more than all");
    }
  }

  /** Creates a threshold of at least an absolute number. */
  public static Threshold number(int number) {
    return new Threshold(number, 0, false);
  }

  /**
   * Returns the smallest count that meets the threshold out of this total. A fraction of zero is
   * zero.
   */
  public int needed(int all) {
    if (whole == 0) {
      return more ? part + 1 : part;
    }
    long share = (long) part * all;
    return (int) (more && all > 0 ? share / whole + 1 : (share + whole - 1) / whole);
  }

  /** Returns whether this total could meet the threshold. Always false for zero. */
  public boolean isReachableBy(int all) {
    return all > 0 && needed(all) <= all;
  }

  /** Describes the threshold: "at least half", "more than 2 in 3", "at least 75". */
  public String displayText() {
    return (more ? "more than " : "at least ") + share();
  }

  private String share() {
    if (whole == 0) {
      return Integer.toString(part);
    }
    return part == whole ? "all" : fractionText();
  }

  private String fractionText() {
    if (part == 1 && whole == 2) {
      return "half";
    }
    if (part == 1 && whole == 3) {
      return "a third";
    }
    return part == 2 && whole == 3 ? "two thirds" : part + " in " + whole;
  }
}
