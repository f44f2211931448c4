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
    return switch (this) {
      case YES -> NO;
      case NO -> YES;
      case NOT_KNOWN -> NOT_KNOWN;
    };
  }

  /** Returns the lower-case text, for use in a sentence. */
  public String displayText() {
    return switch (this) {
      case YES -> "yes";
      case NO -> "no";
      case NOT_KNOWN -> "not known";
    };
  }
}
