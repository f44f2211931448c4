package org.candour.domain.time;

import java.time.LocalTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a time of day as people write it and as record systems export it, such as 2.30 pm, 0800,
 * 14h30 or "half past two in the afternoon". Every form and upload uses it.
 */
public final class TimeOfDayParser {
  private static final int MAX_LENGTH = 200;
  private static final int LAST_DOUBTFUL_HOUR = 7;

  private static final Pattern ISH = Pattern.compile(" ?-?ish\\b");
  private static final Pattern ABOUT =
      Pattern.compile(
          "^(?:(?:at )?(?:about|around|approximately|approx|roughly|circa|ca|c)(?:[.: ]+|(?=\\d))|[~?] ?)");
  private static final Pattern NEAR =
      Pattern.compile("^(?:(?:just|shortly|soon) )?(?:before|after|by|from|since|between) ");
  private static final Pattern AT = Pattern.compile("^(?:at |@ ?)");
  private static final Pattern DOUBT =
      Pattern.compile("[ ,(]*(?:approximately|approx|roughly|or so|\\?+)[.)]*");

  private static final Pattern CLOCK =
      Pattern.compile(
          "(?<hour>\\d{1,2})(?:(?<mark>[:.h ]?)(?<minute>\\d{2})(?:[:.][0-5]\\d(?:[.,]\\d+)?)?)?"
              + "(?!\\d|[:./]\\d)(?<unit> ?(?:hours|hrs?|h)\\b)?"
              + "(?<oclock> ?o['’]? ?clock)?"
              + "(?:[ ,]*(?:in the |at |this |that )?"
              + "(?<half>am|pm|morning|afternoon|evening|night|tonight)\\b)?"
              + "(?: (?:gmt|bst)\\b)?");

  /** An upload keeps an uncertain date, such as ?22.05.16, in the time column. */
  private static final Pattern DOTTED_DATE = Pattern.compile("\\d+\\.\\d+\\.\\d");

  private static final Pattern UNTIL = Pattern.compile(" ?(?:[-–—]|to|until|till|and) ?(?=\\d)");

  /** How much a text says about the time. */
  private enum Precision {
    EXACT,
    /** Such as "about 3pm". */
    APPROXIMATE,
    /** It starts with a time, and says more, such as "2pm to 3pm" or "before 9am". */
    LEADING
  }

  /**
   * A clock reading, which need not be a real time.
   *
   * @param half am, pm or a part of the day; empty if it has none
   * @param bare whether it is only a number, which may count something else
   * @param twelveHour whether it is written as a time on the 12-hour clock would be
   */
  private record Clock(int hour, int minute, String half, boolean bare, boolean twelveHour) {
    static Clock of(Matcher clock) {
      String hour = clock.group("hour");
      @Nullable String minute = clock.group("minute");
      String half = Optional.ofNullable(clock.group("half")).orElse("");
      boolean number = minute == null || " ".equals(clock.group("mark"));
      boolean unit = clock.group("unit") != null || "h".equals(clock.group("mark"));
      return new Clock(
          Integer.parseInt(hour),
          minute == null ? 0 : Integer.parseInt(minute),
          half,
          number && half.isEmpty() && clock.group("oclock") == null,
          hour.length() == 1 && (minute == null || !unit));
    }

    Optional<LocalTime> time() {
      int onTheDay =
          switch (half) {
            case "am", "morning" -> hour > 12 ? -1 : hour % 12;
            case "pm", "afternoon", "evening" -> hour == 0 || hour > 23 ? -1 : hour % 12 + 12;
            case "night", "tonight" -> hour == 12 ? 0 : hour >= 6 && hour < 12 ? hour + 12 : hour;
            default -> hour;
          };
      return onTheDay < 0 || onTheDay > 23 || minute > 59
          ? Optional.empty()
          : Optional.of(LocalTime.of(onTheDay, minute));
    }

    /** Nobody can tell whether 3 or 3.30 is in the night or the afternoon. */
    boolean isDoubtful() {
      return half.isEmpty() && twelveHour && hour >= 1 && hour <= LAST_DOUBTFUL_HOUR && minute < 60;
    }

    /** The start of "2.30-3.30pm" takes the reading that is soonest before its end. */
    Clock endingAt(Clock end) {
      Optional<LocalTime> last = end.time().filter(time -> !end.half.isEmpty());
      if (!half.isEmpty() || hour < 1 || hour > 12 || minute > 59 || last.isEmpty()) {
        return new Clock(hour, minute, half, false, twelveHour);
      }
      LocalTime morning = LocalTime.of(hour % 12, minute);
      boolean early = !morning.isAfter(last.get()) && morning.plusHours(12).isAfter(last.get());
      return new Clock(hour, minute, early ? "am" : "pm", false, twelveHour);
    }
  }

  /**
   * What a text says.
   *
   * @param digital whether it gives the minutes in figures, as the 24-hour clock does
   * @param separated whether anything marks it as a time, and not a year
   */
  private record Reading(Clock clock, Precision precision, boolean digital, boolean separated) {
    Optional<LocalTime> time() {
      return clock.isDoubtful() && !digital ? Optional.empty() : clock.time();
    }
  }

  private TimeOfDayParser() {}

  /** Returns the time if the text is exactly one, so that 14:30 can replace it without loss. */
  public static Optional<LocalTime> exact(String typed) {
    return read(typed).filter(found -> found.precision() == Precision.EXACT).flatMap(Reading::time);
  }

  /** Returns the time if the text is one time, even if it is approximate. */
  public static Optional<LocalTime> parse(String typed) {
    return whole(typed).flatMap(Reading::time);
  }

  /** Returns the time with which a text starts, such as that of "14:35, to 15 March". */
  public static Optional<LocalTime> leading(String typed) {
    return read(typed).flatMap(Reading::time);
  }

  /** Returns "3" or "3:30" if the text is a time that does not say which half of the day. */
  public static Optional<String> withoutHalfOfDay(String typed) {
    return whole(typed)
        .map(Reading::clock)
        .filter(Clock::isDoubtful)
        .map(
            clock ->
                clock.minute() == 0
                    ? Integer.toString(clock.hour())
                    : String.format(Locale.UK, "%d:%02d", clock.hour(), clock.minute()));
  }

  /** Whether the text is meant as a time on the clock, but there is no such time. */
  public static boolean isImpossible(String typed) {
    return read(typed)
        .filter(found -> !found.clock().bare())
        .filter(found -> found.separated() || found.precision() == Precision.EXACT)
        .filter(found -> found.clock().time().isEmpty())
        .isPresent();
  }

  private static Optional<Reading> whole(String typed) {
    return read(typed).filter(found -> found.precision() != Precision.LEADING);
  }

  private static Optional<Reading> read(String typed) {
    if (typed.isEmpty() || typed.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String plain = AT.matcher(normalise(typed)).replaceFirst("");
    String unbounded = NEAR.matcher(plain).replaceFirst("");
    String definite = ISH.matcher(ABOUT.matcher(unbounded).replaceFirst("")).replaceFirst("");
    String text = SpokenTime.inFigures(definite);
    Matcher found = CLOCK.matcher(text);
    if (!found.lookingAt() || (!definite.equals(plain) && DOTTED_DATE.matcher(text).lookingAt())) {
      return Optional.empty();
    }

    Clock clock = Clock.of(found);
    String rest = text.substring(found.end());
    Precision precision = definite.equals(unbounded) ? Precision.EXACT : Precision.APPROXIMATE;
    if (DOUBT.matcher(rest).matches()) {
      precision = Precision.APPROXIMATE;
    } else if (!rest.isEmpty()) {
      precision = Precision.LEADING;
      clock = endOfRange(rest).map(clock::endingAt).orElse(clock);
      if (Character.isLetter(rest.charAt(0)) || (clock.bare() && !rest.startsWith(","))) {
        return Optional.empty();
      }
    }
    return Optional.of(
        new Reading(
            clock,
            unbounded.equals(plain) ? precision : Precision.LEADING,
            found.group("minute") != null && text.equals(definite),
            !"".equals(found.group("mark"))
                || found.group("unit") != null
                || !clock.half().isEmpty()));
  }

  /** The "14" of "12-14 March" is not the end of a range of times. */
  private static Optional<Clock> endOfRange(String rest) {
    Matcher until = UNTIL.matcher(rest);
    if (!until.lookingAt()) {
      return Optional.empty();
    }
    Matcher end = CLOCK.matcher(rest).region(until.end(), rest.length());
    return end.lookingAt()
        ? Optional.of(Clock.of(end)).filter(clock -> !clock.bare() || end.end() == rest.length())
        : Optional.empty();
  }

  private static String normalise(String typed) {
    return typed
        .toLowerCase(Locale.UK)
        .replaceAll("[\\s\\p{Z}]+", " ")
        .replaceAll("(?<![a-z])([ap])\\. ?m\\b\\.?", "$1m")
        .replaceFirst("[. ]+$", "")
        .strip();
  }
}
