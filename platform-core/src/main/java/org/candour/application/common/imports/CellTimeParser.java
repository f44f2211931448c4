package org.candour.application.common.imports;

import java.time.LocalTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.domain.time.TimeOfDayParser;

/** Parses a time of day as people type it and as record systems export it. */
public final class CellTimeParser {
  private static final Pattern SECONDS =
      Pattern.compile("^(\\d{1,2}[:.]\\d{2})[:.][0-5]\\d(?:[.,]\\d+)?");
  private static final Pattern HOURS = Pattern.compile("(?<=\\d) ?(h|hrs?|hours)\\.?$");

  private CellTimeParser() {}

  public static Optional<LocalTime> parse(String text) {
    String clock = SECONDS.matcher(text.toLowerCase(Locale.UK)).replaceFirst("$1");
    return TimeOfDayParser.parse(HOURS.matcher(clock).replaceFirst(""));
  }
}
