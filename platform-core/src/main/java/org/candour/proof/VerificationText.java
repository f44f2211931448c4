package org.candour.proof;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats counts and timestamps for verification reports. */
final class VerificationText {
  private static final DateTimeFormatter TIMESTAMP_FORMAT =
      DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm:ss", Locale.UK)
          .withZone(ZoneId.of("Europe/London"));

  private VerificationText() {}

  static String timestamp(Instant at) {
    return TIMESTAMP_FORMAT.format(at);
  }

  static String count(long number, String singular) {
    if (number == 1) {
      return "1 " + singular;
    }
    return String.format(Locale.UK, "%,d ", number)
        + (singular.endsWith("y")
            ? singular.substring(0, singular.length() - 1) + "ies"
            : singular + "s");
  }

  /** Returns the form that agrees with the number, such as "is" or "are". */
  static String choose(long number, String singular, String plural) {
    return number == 1 ? singular : plural;
  }
}
