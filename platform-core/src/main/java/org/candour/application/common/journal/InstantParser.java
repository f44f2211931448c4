package org.candour.application.common.journal;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** A faster {@link Instant#parse}, which would take a third of the time of reading a journal. */
final class InstantParser {
  private static final String LAYOUT = "0000-00-00T00:00:00.000000000";
  private static final int WHOLE_SECONDS = LAYOUT.indexOf('.');

  private InstantParser() {}

  static Instant parse(String text) {
    if (!hasUsualLayout(text)) {
      return Instant.parse(text);
    }
    try {
      return LocalDateTime.of(
              number(text, 0, 4),
              number(text, 5, 7),
              number(text, 8, 10),
              number(text, 11, 13),
              number(text, 14, 16),
              number(text, 17, 19),
              number(text, 20, 29))
          .toInstant(ZoneOffset.UTC);
    } catch (DateTimeException outOfRange) {
      return Instant.parse(text);
    }
  }

  private static boolean hasUsualLayout(String text) {
    int end = text.length() - 1;
    if (end < WHOLE_SECONDS || end > LAYOUT.length() || text.charAt(end) != 'Z') {
      return false;
    }
    for (int i = 0; i < end; i++) {
      char found = text.charAt(i);
      if (LAYOUT.charAt(i) != (found >= '0' && found <= '9' ? '0' : found)) {
        return false;
      }
    }
    return true;
  }

  /** Reads digits, padding a short fraction with zeros. */
  private static int number(String text, int from, int to) {
    int value = 0;
    for (int i = from; i < to; i++) {
      value = value * 10 + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
    }
    return value;
  }
}
