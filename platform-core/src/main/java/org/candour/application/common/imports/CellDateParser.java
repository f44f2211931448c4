package org.candour.application.common.imports;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.TimeOfDayParser;
import org.jspecify.annotations.Nullable;

/**
 * Parses the free text of a date cell: 14/1/26, c. March 2025, ?22.05.16, 12-14 March 2025 or
 * 2026-01-14T09:30:00Z.
 *
 * @param today resolves two-digit years
 * @param monthFirst whether 5/3/24 is in May
 */
public record CellDateParser(LocalDate today, boolean monthFirst) {
  private static final String HINT =
      " Enter a date such as 14/1/2026, a month and year, or a year.";
  private static final int MAX_LENGTH = 120;
  private static final String ORDINAL = "(?:st|nd|rd|th)?";
  private static final String REST = "(?:(?:t(?=\\d)|[ ,:_]+(?:at |@ ?|- )?)(.+)|\\.)?";

  private static final Pattern DASH = Pattern.compile("[\u2010-\u2015]");
  private static final Pattern UNKNOWN =
      Pattern.compile("(date )?(is )?(not known|unknown|undated|n/k|nk|\\?+)");
  private static final Pattern UNCERTAIN =
      Pattern.compile(
          "(?:[?~] ?|(?:c|ca|circa|approx|approximately|about|around|on or about|on or around|early"
              + "|mid|late|before|after|by|since|from|w/c|week commencing|week of)(?:[ .-]+|(?=\\d)))(.+)"
              + "|(.+?) ?(?:\\?+|\\(\\?\\)|\\(?approx\\.?\\)?|onwards?|(?:-|to) ?(?:ongoing|present|date))");
  private static final Pattern SEASON =
      Pattern.compile("(?:spring|summer|autumn|winter|easter|christmas)(?: term)? (\\d{4})");
  private static final Pattern WEEKDAY =
      Pattern.compile("^(?:mon|tues?|wed(?:nes)?|thur?s?|fri|sat(?:ur)?|sun)(?:day)?[,. ]+");
  private static final Pattern ISO =
      Pattern.compile("(\\d{4})(?:[-/.](\\d{1,2})[-/.](\\d{1,2})|(\\d{2})(\\d{2}))" + REST);
  private static final Pattern DAY =
      Pattern.compile(
          "(\\d{1,2})"
              + ORDINAL
              + "(?: of)?(?:[-/. ]+(?=\\d)|[-/. ]*(?=[a-z]))(\\d{1,2}|[a-z]{3,9})"
              + "(?:[-/.,' ]+|(?<=[a-z]))(\\d{4}|\\d{2})"
              + REST);
  private static final Pattern NAMED_MONTH_FIRST =
      Pattern.compile("([a-z]{3,9})\\.? (\\d{1,2})" + ORDINAL + ",? (\\d{4})" + REST);
  private static final Pattern NUMERIC =
      Pattern.compile("\\??(\\d{1,2})[-/.](\\d{1,2})[-/.]\\d{2}.*");
  private static final Pattern MONTH =
      Pattern.compile("(\\d{1,2}|[a-z]{3,9})[-/., ]+(\\d{4})|(\\d{4})-(\\d{2})");
  private static final Pattern SHORT_MONTH = Pattern.compile("([a-z]{3,4})-(\\d{2})");
  private static final Pattern YEAR = Pattern.compile("\\d{4}");
  private static final Pattern SERIAL = Pattern.compile("([2-5]\\d{4})(\\.\\d+)?");
  private static final Pattern ZONED = Pattern.compile("(.+:.+?) ?(z|utc|[+-]\\d{2}:?\\d{2})");
  private static final Pattern RANGE =
      Pattern.compile(" (?:to|until|till|and|&) | ?- ?|(?<=[a-z]) ?/ ?(?=[a-z])");

  /** The start of a range that shares its month or year with the end. */
  private static final Pattern SHORT_START =
      Pattern.compile("(\\d{1,2})" + ORDINAL + "(?:[ /.](\\d{1,2}|[a-z]{3,9}))?|([a-z]{3,9})");

  /** Thrown with a message for the user. */
  public static final class InvalidDateException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidDateException(String message) {
      super(message, null, false, false);
    }
  }

  public CellDate parse(String typed) throws InvalidDateException {
    String text = DASH.matcher(typed.toLowerCase(Locale.UK)).replaceAll("-");
    if (UNKNOWN.matcher(text).matches()) {
      return CellDate.of(new Value.NotKnown());
    }
    Optional<CellDate> date = Optional.empty();
    try {
      if (text.length() <= MAX_LENGTH) {
        date = read(text, typed);
      }
    } catch (AmbiguousYearException ambiguous) {
      throw new InvalidDateException(
          ImportRow.quote(typed)
              + " may be in "
              + ambiguous.getMessage()
              + ". Write the year with 4 numbers.");
    } catch (DateTimeException | IllegalArgumentException impossible) {
      throw new InvalidDateException(
          ImportRow.quote(typed) + " is not a real date." + advice(text, impossible));
    }
    return date.orElseThrow(
        () ->
            new InvalidDateException(ImportRow.quote(typed) + " cannot be read as a date." + HINT));
  }

  private Optional<CellDate> read(String text, String typed) {
    return range(text).or(() -> uncertain(text, typed)).or(() -> single(text));
  }

  /** Blames the order of the day and month only if the other order gives a date. */
  private String advice(String text, RuntimeException fault) {
    if (new CellDateParser(today, !monthFirst).canRead(text)) {
      return monthFirst ? " Put the month before the day." : " Put the day before the month.";
    }
    return fault instanceof NoSuchDayException ? " " + fault.getMessage() : HINT;
  }

  private boolean canRead(String text) {
    try {
      return read(text, text).isPresent();
    } catch (DateTimeException | IllegalArgumentException notADate) {
      return false;
    }
  }

  /** Reads a typed date. It is empty if it would need a guess, or lose some of its words. */
  public Optional<Value> exact(String typed, boolean takesTime) {
    try {
      CellDate date = parse(typed);
      if (!date.qualifier().isEmpty() || !date.guess().isEmpty()) {
        return Optional.empty();
      }
      return date.time().isEmpty()
          ? Optional.of(date.value())
          : date.value()
              .moment()
              .filter(when -> takesTime)
              .map(
                  when ->
                      new Value.Moment(
                          new AtInstant(LondonTime.at(when.day(), date.time().get()))));
    } catch (InvalidDateException invalid) {
      return Optional.empty();
    }
  }

  /** How the numbers in a date such as 5/3/24 can be ordered. */
  public enum Order {
    DAY_FIRST,
    MONTH_FIRST,
    EITHER,
    IRRELEVANT
  }

  public static Order order(String text) {
    Matcher numbers = NUMERIC.matcher(text);
    if (!numbers.matches()) {
      return Order.IRRELEVANT;
    }
    int first = Integer.parseInt(numbers.group(1));
    int second = Integer.parseInt(numbers.group(2));
    if (first == second || (first > 12 && second > 12)) {
      return Order.IRRELEVANT;
    }
    if (first > 12) {
      return Order.DAY_FIRST;
    }
    return second > 12 ? Order.MONTH_FIRST : Order.EITHER;
  }

  private Optional<CellDate> uncertain(String text, String typed) {
    Matcher season = SEASON.matcher(text);
    Matcher about = UNCERTAIN.matcher(text);
    Optional<CellDate> date = Optional.empty();
    if (season.matches()) {
      date = single(season.group(1));
    } else if (about.matches()) {
      date = single(about.group(1) != null ? about.group(1) : about.group(2));
    }
    return date.map(
        found -> CellDate.of(found.value()).withQualifier(typed).withGuess(found.guess()));
  }

  private Optional<CellDate> range(String text) {
    String plain = text.replaceFirst("^(from|between) ", "");
    if (trySingle(plain).isPresent()) {
      return Optional.empty();
    }
    for (Matcher separator = RANGE.matcher(plain); separator.find(); ) {
      String from = plain.substring(0, separator.start());
      Optional<CellDate> end = trySingle(plain.substring(separator.end()));
      Optional<CellDate> start = end.flatMap(to -> trySingle(from).or(() -> shortStart(from, to)));
      if (start.isPresent() && !firstDay(start.get()).isAfter(firstDay(end.get()))) {
        String word =
            separator.group().matches(" (and|&) ") && !text.startsWith("between") ? "and " : "to ";
        return Optional.of(
            start
                .get()
                .until(end.get())
                .withQualifier(
                    word
                        + end.get().value().displayText()
                        + end.get().time().map(time -> " " + time).orElse("")));
      }
    }
    return Optional.empty();
  }

  private Optional<CellDate> shortStart(String text, CellDate end) {
    Matcher start = SHORT_START.matcher(text);
    LocalDate last = firstDay(end);
    if (!start.matches()) {
      return Optional.empty();
    }
    if (start.group(3) != null) {
      return latestBefore(text, last);
    }
    if (!(end.value() instanceof Value.Moment)) {
      return Optional.empty();
    }
    return start.group(2) != null
        ? latestBefore(text, last)
        : trySingle(last.getYear() + "-" + last.getMonthValue() + "-" + start.group(1));
  }

  /** Gives a start its year: "November - February 2026" starts in 2025. */
  private Optional<CellDate> latestBefore(String start, LocalDate end) {
    return trySingle(start + " " + end.getYear())
        .flatMap(
            date ->
                firstDay(date).getMonthValue() > end.getMonthValue()
                    ? trySingle(start + " " + (end.getYear() - 1))
                    : Optional.of(date));
  }

  private static LocalDate firstDay(CellDate date) {
    return date.value().knownDay().orElseThrow().first();
  }

  private Optional<CellDate> trySingle(String text) {
    try {
      return single(text);
    } catch (DateTimeException | IllegalArgumentException notADate) {
      return Optional.empty();
    }
  }

  private Optional<CellDate> single(String withWeekday) {
    String text = WEEKDAY.matcher(withWeekday).replaceFirst("");
    Matcher iso = ISO.matcher(text);
    if (iso.matches()) {
      int at = iso.group(2) != null ? 2 : 4;
      return day(iso.group(at + 1), iso.group(at), iso.group(1), iso.group(6));
    }
    Matcher named = NAMED_MONTH_FIRST.matcher(text);
    if (named.matches()) {
      return day(named.group(2), named.group(1), named.group(3), named.group(4));
    }
    Matcher day = DAY.matcher(text);
    if (day.matches()) {
      boolean swap = monthFirst && Character.isDigit(day.group(2).charAt(0));
      return day(day.group(swap ? 2 : 1), day.group(swap ? 1 : 2), day.group(3), day.group(4));
    }
    return partial(text);
  }

  private Optional<CellDate> partial(String text) {
    Matcher month = MONTH.matcher(text);
    if (month.matches()) {
      boolean iso = month.group(3) != null;
      return Optional.of(month(month.group(iso ? 4 : 1), month.group(iso ? 3 : 2)));
    }
    Matcher shortMonth = SHORT_MONTH.matcher(text); // how Excel writes a month in a CSV file
    if (shortMonth.matches()) {
      return Optional.of(guessed(month(shortMonth.group(1), shortMonth.group(2)), text));
    }
    Matcher serial = SERIAL.matcher(text);
    if (serial.matches()) {
      LocalDateTime at =
          LocalDate.of(1899, 12, 30)
              .atStartOfDay()
              .plusMinutes(Math.round(Double.parseDouble(text) * 24 * 60));
      return Optional.of(guessed(at(at, serial.group(2) != null), text));
    }
    return YEAR.matcher(text).matches()
        ? Optional.of(CellDate.of(new Value.Partly(year(text), Optional.empty())))
        : Optional.empty();
  }

  private static CellDate guessed(CellDate date, String text) {
    return date.withGuess(
        ImportRow.quote(text) + " is read as " + date.value().displayText() + ".");
  }

  private CellDate month(String month, String year) {
    return CellDate.of(new Value.Partly(year(year), Optional.of(monthOf(month).getValue())));
  }

  private Optional<CellDate> day(String day, String month, String year, @Nullable String rest) {
    YearMonth within = YearMonth.of(year(year), monthOf(month));
    int number = Integer.parseInt(day);
    if (number > within.lengthOfMonth()) {
      throw new NoSuchDayException(within);
    }
    LocalDate date = within.atDay(number);
    CellDate plain = at(date.atStartOfDay(), false);
    if (rest == null || rest.matches("(00:00:00(\\.0+)?z?|12:00:00 am)")) {
      return Optional.of(plain); // systems export a date without a time as midnight
    }
    Matcher zoned = ZONED.matcher(rest);
    if (zoned.matches() && !rest.matches("\\d\\d?:\\d\\d ?-\\d\\d:\\d\\d")) {
      return TimeOfDayParser.exact(zoned.group(1))
          .map(time -> inLondon(date, time, zoned.group(2)));
    }
    Optional<LocalTime> time = TimeOfDayParser.exact(rest);
    if (time.isPresent()) {
      return Optional.of(at(date.atTime(time.get()), true));
    }
    boolean times = rest.matches("\\d\\d?[:.]\\d\\d ?(-|to) ?\\d\\d?[:.]\\d\\d");
    boolean approximate =
        TimeOfDayParser.parse(rest).isPresent()
            || (TimeOfDayParser.withoutHalfOfDay(rest).isPresent() && !rest.matches("\\d"));
    return times || approximate || !rest.matches(".*\\d.*")
        ? Optional.of(plain.withQualifier(rest))
        : Optional.empty();
  }

  private static CellDate inLondon(LocalDate date, LocalTime time, String zone) {
    ZoneOffset offset = Character.isLetter(zone.charAt(0)) ? ZoneOffset.UTC : ZoneOffset.of(zone);
    LocalDateTime local =
        date.atTime(time).atOffset(offset).atZoneSameInstant(LondonTime.LONDON).toLocalDateTime();
    return at(local, true)
        .withGuess(
            local.toLocalTime().equals(time)
                ? ""
                : time + " in the file’s time zone is " + local.toLocalTime() + " UK time.");
  }

  private static CellDate at(LocalDateTime at, boolean timed) {
    Value day = new Value.Moment(new OnDate(at.toLocalDate()));
    return new CellDate(day, timed ? Optional.of(at.toLocalTime()) : Optional.empty(), "", "", day);
  }

  private int year(String digits) {
    int year = Integer.parseInt(digits);
    if (digits.length() == 2) {
      int thisYear = today.getYear() % 100;
      if (year > thisYear && year < thisYear + 10) {
        throw new AmbiguousYearException((2000 + year) + " or " + (1900 + year));
      }
      year += year <= thisYear ? 2000 : 1900;
    }
    if (!EventTime.isValidInputYear(year)) {
      throw new DateTimeException("The year is out of range");
    }
    return year;
  }

  private static Month monthOf(String text) {
    if (Character.isDigit(text.charAt(0))) {
      return Month.of(Integer.parseInt(text));
    }
    for (Month month : Month.values()) {
      if (month.name().toLowerCase(Locale.UK).startsWith(text)) {
        return month;
      }
    }
    throw new DateTimeException("Not a month");
  }

  private static final class AmbiguousYearException extends DateTimeException {
    private static final long serialVersionUID = 1;

    AmbiguousYearException(String years) {
      super(years);
    }
  }

  private static final class NoSuchDayException extends DateTimeException {
    private static final long serialVersionUID = 1;

    NoSuchDayException(YearMonth month) {
      super(
          new Value.Partly(month.getYear(), Optional.of(month.getMonthValue())).displayText()
              + " has "
              + month.lengthOfMonth()
              + " days.");
    }
  }
}
