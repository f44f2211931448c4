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
    return number == 1
        ? "1 " + singular
        : String.format(Locale.UK, "%,d ", number)
            + (singular.endsWith("y")
                ? singular.substring(0, singular.length() - 1) + "ies"
                : singular + "s");
  }
}
