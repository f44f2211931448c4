package org.candour.config.parser;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.domain.time.BackwardLimit;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Days;
import org.candour.domain.time.Hours;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LimitExcludingMonths;
import org.candour.domain.time.Months;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.TimeWindow;
import org.candour.domain.time.Weeks;
import org.candour.domain.time.WorkingDays;

/**
 * Parses amounts of time such as "5 working days", "24 hours", "5.5 months", "8 weeks leaving out
 * August" and "day 15". "Day n" follows the partnership's counting convention; "n working days"
 * always starts on the following day.
 */
record TimeAmountParser(FrameworkParseContext context) {
  private static final Pattern AMOUNT =
      Pattern.compile("(\\d{1,4})(\\.5)? (hour|working day|day|week|month)s?");
  private static final Pattern DAY = Pattern.compile("day (\\d{1,4})");
  private static final Pattern WINDOW = Pattern.compile("(.+) and (.+)");
  private static final String AN_AMOUNT = "a period such as 5 working days, 24 hours or 6 months";
  private static final String MONTHS =
      "(January|February|March|April|May|June|July|August|September|October|November|December)";
  private static final Pattern LEAVING_OUT =
      Pattern.compile(
          "(\\d{1,4} (?:working day|day|week)s?) leaving out "
              + MONTHS
              + "(?: and "
              + MONTHS
              + ")?");
  private static final Pattern TWO_DAYS =
      Pattern.compile("(\\d{1,2}) " + MONTHS + " and (\\d{1,2}) " + MONTHS);
  private static final Pattern ONCE =
      Pattern.compile(
          "(\\d{1,2}) " + MONTHS + " ([12]\\d{3}) and (\\d{1,2}) " + MONTHS + " ([12]\\d{3})");
  private static final Pattern TIME = Pattern.compile("([01]\\d|2[0-3]):[0-5]\\d");
  private static final Pattern INTERVAL = Pattern.compile("[1-9]\\d{0,2} (day|week|month)s?");
  private static final MonthDay NO_DAY = MonthDay.of(1, 1);
  private static final Map<String, Limit> NAMED_INTERVALS =
      Map.of(
          "day", new Days(1),
          "week", new Weeks(1),
          "month", new Months(1, false),
          "quarter", new Months(3, false),
          "half year", new Months(6, false),
          "year", new Months(12, false));
  private static final String AN_INTERVAL =
      "a frequency such as month, quarter, half year, year, 2 weeks or 18 months";
  private static final String A_TARGET = "yes, no or a period such as 6 weeks";
  private static final String DAYS_ONLY = "a number of days, weeks or months, not hours";
  private static final String DAYS_OF_YEAR =
      "two days of the year, such as 20 December and 2 January";
  private static final String A_DAY = "a day such as day 15";
  private static final String A_WINDOW =
      "a window such as 7 and 13 working days, or day 2 and day 5";

  Limit amount(YamlNode.Text text) {
    return read(text, AN_AMOUNT, this::amount);
  }

  Limit day(YamlNode.Text text) {
    return read(text, A_DAY, this::day);
  }

  TimeWindow window(YamlNode.Text text) {
    Optional<List<Limit>> ends = ends(text.text());
    if (ends.isEmpty()) {
      String meant = InformalInputNormaliser.normaliseAmount(text.text());
      reportInvalid(text, A_WINDOW, ends(meant).isPresent() ? meant : "");
    }
    return ends.map(both -> window(both.get(0), both.get(1), text))
        .orElseGet(() -> new TimeWindow(new Days(0), new Days(0)));
  }

  private Optional<List<Limit>> ends(String text) {
    Matcher both = WINDOW.matcher(text);
    if (!both.matches()) {
      return Optional.empty();
    }
    String second = both.group(2);
    String first =
        both.group(1) + (both.group(1).matches("\\d+") ? second.replaceFirst("\\d+", "") : "");
    Optional<Limit> opens = day(first).or(() -> amount(first));
    Optional<Limit> closes = day(second).or(() -> amount(second));
    return opens.flatMap(from -> closes.map(to -> List.of(from, to)));
  }

  private void reportInvalid(YamlNode.Text text, String form, String meant) {
    context.report(text.location(), Kind.BAD_VALUE, text.text(), form, meant);
  }

  /** Builds a window, reporting an error if it closes before it opens. */
  private TimeWindow window(Limit opens, Limit closes, YamlNode.Text text) {
    try {
      return new TimeWindow(opens, closes);
    } catch (IllegalArgumentException e) {
      context.report(text.location(), Kind.EMPTY_WINDOW, text.text());
      return new TimeWindow(new Days(0), new Days(0));
    }
  }

  private Limit read(YamlNode.Text text, String form, Function<String, Optional<Limit>> how) {
    return how.apply(text.text())
        .orElseGet(
            () -> {
              String meant = InformalInputNormaliser.normaliseAmount(text.text());
              reportInvalid(text, form, how.apply(meant).isPresent() ? meant : "");
              return new Days(0);
            });
  }

  private Optional<Limit> day(String text) {
    Matcher day = DAY.matcher(text);
    return day.matches() && number(day) > 0
        ? Optional.of(new WorkingDays(number(day), context.counting()))
        : Optional.empty();
  }

  /** Parses a target's amount; empty for yes or no. */
  Optional<Limit> target(YamlNode.Text text) {
    Optional<Limit> aim = day(text.text()).or(() -> amount(text.text()));
    if (aim.isEmpty() && !text.text().equals("yes") && !text.text().equals("no")) {
      context.reportBadValue(text, A_TARGET);
    }
    return aim;
  }

  /** Parses an amount other than hours, which cannot be counted backwards. */
  Limit days(YamlNode.Text text) {
    return read(text, DAYS_ONLY, t -> amount(t).filter(limit -> !limit.endsAtExactTime()));
  }

  /** Returns an amount counted back from a future event. */
  Limit countedBack(Limit gap) {
    return new BackwardLimit(gap);
  }

  /** Parses a recurrence period. */
  Recurrence every(YamlNode.Text text, boolean fromTheLast) {
    Optional<Limit> period =
        Optional.ofNullable(NAMED_INTERVALS.get(text.text()))
            .or(
                () ->
                    INTERVAL.matcher(text.text()).matches()
                        ? plain(text.text())
                        : Optional.empty());
    if (period.isEmpty()) {
      context.reportBadValue(text, AN_INTERVAL);
    }
    return new Recurrence(period.orElse(new Months(1, false)), fromTheLast);
  }

  /** Parses a time of day. */
  Optional<LocalTime> time(YamlNode.Text text) {
    if (text.text().equals("noon") || text.text().equals("midday")) {
      return Optional.of(LocalTime.NOON);
    }
    if (!TIME.matcher(text.text()).matches()) {
      reportInvalid(text, "a time such as 17:00, or noon", "");
      return Optional.empty();
    }
    return Optional.of(LocalTime.parse(text.text()));
  }

  /** Parses an inclusive date range: annual, or one-off if the dates have years. */
  BlackoutDays between(YamlNode.Text text) {
    Matcher once = ONCE.matcher(text.text());
    if (!once.matches()) {
      return eachYear(text);
    }
    Optional<LocalDate> first = day(text, once.group(1), once.group(2), once.group(3));
    Optional<LocalDate> last = day(text, once.group(4), once.group(5), once.group(6));
    if (first.isPresent() && last.isPresent() && last.get().isBefore(first.get())) {
      context.report(text.location(), Kind.EMPTY_WINDOW, text.text());
    }
    return new BlackoutDays.Once(first.orElse(LocalDate.EPOCH), last.orElse(LocalDate.EPOCH));
  }

  private Optional<LocalDate> day(YamlNode.Text text, String day, String month, String year) {
    try {
      return Optional.of(LocalDate.of(Integer.parseInt(year), month(month), Integer.parseInt(day)));
    } catch (DateTimeException e) {
      context.report(text.location(), Kind.NO_SUCH_DAY, day + " " + month + " " + year);
      return Optional.empty();
    }
  }

  /** Parses an annual date range. */
  private BlackoutDays.EachYear eachYear(YamlNode.Text text) {
    Matcher both = TWO_DAYS.matcher(text.text());
    if (!both.matches()) {
      context.reportBadValue(text, DAYS_OF_YEAR);
      return new BlackoutDays.EachYear(NO_DAY, NO_DAY);
    }
    return new BlackoutDays.EachYear(
        day(both.group(1), both.group(2), text), day(both.group(3), both.group(4), text));
  }

  private MonthDay day(String day, String month, YamlNode.Text text) {
    try {
      return MonthDay.of(month(month), Integer.parseInt(day));
    } catch (DateTimeException e) {
      context.report(text.location(), Kind.NO_SUCH_DAY, day + " " + month);
      return NO_DAY;
    }
  }

  private static Month month(String name) {
    return Month.valueOf(name.toUpperCase(Locale.ROOT));
  }

  private Optional<Limit> amount(String text) {
    Matcher leaves = LEAVING_OUT.matcher(text);
    if (!leaves.matches()) {
      return plain(text);
    }
    Set<Month> months = EnumSet.of(month(leaves.group(2)));
    Optional.ofNullable(leaves.group(3)).map(TimeAmountParser::month).ifPresent(months::add);
    return plain(leaves.group(1)).map(limit -> new LimitExcludingMonths(limit, months));
  }

  private Optional<Limit> plain(String text) {
    Matcher m = AMOUNT.matcher(text);
    if (!m.matches() || (m.group(2) != null && !m.group(3).equals("month"))) {
      return Optional.empty();
    }
    int count = number(m);
    return Optional.of(
        switch (m.group(3)) {
          case "hour" -> new Hours(count);
          case "working day" -> new WorkingDays(count, CountingConvention.RECEIPT_IS_DAY_0);
          case "day" -> new Days(count);
          case "week" -> new Weeks(count);
          default -> new Months(count, m.group(2) != null);
        });
  }

  private static int number(Matcher m) {
    return Integer.parseInt(m.group(1));
  }
}
