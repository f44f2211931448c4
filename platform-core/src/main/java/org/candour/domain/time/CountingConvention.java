package org.candour.domain.time;

/**
 * Whether the day of receipt is day 0 or day 1 when counting working days. Partnerships differ;
 * where the source document is silent, the interpretation is a setting for the partnership to
 * confirm.
 */
public enum CountingConvention {
  /** The first day counted is the next working day after the day of receipt. */
  RECEIPT_IS_DAY_0("the day of receipt is day 0"),

  /** Day 1 is the day of receipt, or the next working day when that is not one. */
  RECEIPT_IS_DAY_1("the day of receipt is day 1");

  private final String displayText;

  CountingConvention(String text) {
    this.displayText = text;
  }

  public String displayText() {
    return displayText;
  }
}
