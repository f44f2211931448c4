package org.candour.domain.time;

import java.time.LocalTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a time of day as people type it, such as 2pm, 9.15 or 0930. */
public final class TimeOfDayParser {
  private static final Pattern TIME = Pattern.compile("(\\d{1,2})(?:[:. ](\\d{2}))?\\s*(am|pm)?");
  private static final Pattern HOURS_ALONE = Pattern.compile("(\\d{1,2})(\\d{2})");
  private static final Pattern TIME_SUFFIX = Pattern.compile("\\s*(o['’]?\\s?clock)?[.\\s]*$");
  private static final Pattern AMBIGUOUS_HOUR = Pattern.compile("[1-7]");

  private TimeOfDayParser() {}

  /** Returns the hour if the text is one that is ambiguous without am or pm. */
  public static Optional<String> ambiguousHour(String typed) {
    return Optional.of(normalise(typed)).filter(AMBIGUOUS_HOUR.asMatchPredicate());
  }

  /** Returns empty if the time is invalid or ambiguous. */
  public static Optional<LocalTime> parse(String typed) {
    String plain = normalise(typed);
    if (plain.matches("(12 ?)?(noon|midday)")) {
      return Optional.of(LocalTime.NOON);
    }
    Matcher parts = TIME.matcher(HOURS_ALONE.matcher(plain).replaceFirst("$1:$2"));
    if (!parts.matches() || AMBIGUOUS_HOUR.matcher(plain).matches()) {
      return Optional.empty();
    }
    int hour = Integer.parseInt(parts.group(1));
    int minute = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
    String half = parts.group(3);
    if (minute > 59 || (half == null ? hour > 23 : hour < 1 || hour > 12)) {
      return Optional.empty();
    }
    if (half != null) {
      hour = hour % 12 + (half.equals("pm") ? 12 : 0);
    }
    return Optional.of(LocalTime.of(hour, minute));
  }

  private static String normalise(String time) {
    String halves = time.strip().toLowerCase(Locale.UK).replace("a.m.", "am").replace("p.m.", "pm");
    return TIME_SUFFIX.matcher(halves).replaceFirst("");
  }
}
