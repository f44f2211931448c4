package org.candour.application.work.worklist;

import java.util.Arrays;
import java.util.Locale;

/** The orders in which the case list can be read. */
public enum CaseOrder {
  ADDED("Last added"),
  NEXT_DUE("Next due"),
  REFERRED_LATEST("Newest referral"),
  REFERRED_EARLIEST("Oldest referral"),
  REFERENCE("Reference");

  private final String label;

  CaseOrder(String label) {
    this.label = label;
  }

  public String label() {
    return label;
  }

  /** Returns the value used in URLs. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Parses a code, defaulting to {@code ADDED}. */
  public static CaseOrder of(String code) {
    return Arrays.stream(values())
        .filter(order -> order.code().equals(code))
        .findFirst()
        .orElse(ADDED);
  }
}
