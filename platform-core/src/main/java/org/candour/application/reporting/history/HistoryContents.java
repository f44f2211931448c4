package org.candour.application.reporting.history;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a file of history holds. Each has its own columns and is imported on its own. */
public enum HistoryContents {
  REVIEWS("past reviews"),
  FINDINGS("findings"),
  RECOMMENDATIONS("recommendations"),
  ACTIONS("action plans");

  private final String noun;

  HistoryContents(String noun) {
    this.noun = noun;
  }

  public String noun() {
    return noun;
  }

  /** Returns its name in a URL. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<HistoryContents> of(String code) {
    return Arrays.stream(values()).filter(each -> each.code().equals(code)).findFirst();
  }
}
