package org.candour.domain.quorum;

/** A proper fraction, such as 1 in 2. */
public record Share(int part, int whole) {
  public Share {
    if (part < 1 || part >= whole) {
      throw new IllegalArgumentException("a share is more than none and less than all");
    }
  }

  public static Share half() {
    return new Share(1, 2);
  }

  /** Returns this share of a number of people, rounded down. */
  int of(int people) {
    return people * part / whole;
  }

  /** Returns the fewest other people needed to keep this many capped people within the share. */
  int othersFor(int capped) {
    int all = (capped * whole + part - 1) / part;
    return all - capped;
  }

  String describe() {
    return part == 1 && whole == 2 ? "half" : part + " in " + whole;
  }
}
