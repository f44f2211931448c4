package org.candour.domain.criteria;

/**
 * A three-valued truth value. An unknown operand keeps the result unknown unless it cannot affect
 * it.
 */
public enum Answer {
  YES,
  NO,
  NOT_KNOWN;

  public static Answer of(boolean truth) {
    return truth ? YES : NO;
  }

  /** Returns the negation. Unknown stays unknown. */
  public Answer not() {
    return this == YES ? NO : this == NO ? YES : NOT_KNOWN;
  }

  /** Returns the lower-case text, for use in a sentence. */
  public String displayText() {
    return this == YES ? "yes" : this == NO ? "no" : "not known";
  }
}
