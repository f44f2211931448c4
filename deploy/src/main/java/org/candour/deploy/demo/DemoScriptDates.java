package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.Period;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.domain.time.WorkingCalendar;

/**
 * Resolves relative dates in a demo script: {@code T-3} is three working days before the first
 * start, and {@code T+2 10:00} is 10:00 London time two working days after it. {@code P2Y4M} is two
 * years and four months before it, so that ages stay the same. {@code $last-year} names the last
 * financial year.
 *
 * <p>{@code day before T-3} is the calendar day before, which may be at a weekend. {@code school
 * day near T-3} is the nearest day in term, up to 19 working days away.
 */
record DemoScriptDates(LocalDate today, WorkingCalendar calendar) {
  private static final Pattern RELATIVE = Pattern.compile("T([+-]\\d{1,3})(?: (\\d\\d:\\d\\d))?");
  private static final Pattern QUALIFIED =
      Pattern.compile("(day before |school day near )?" + RELATIVE.pattern());
  private static final LocalTime MID_MORNING = LocalTime.of(10, 30);
  private static final Pattern PERIOD = Pattern.compile("P(\\d+[YMD])+");

  /** Returns the line with all relative dates and variables substituted. */
  JsonNode resolve(JsonNode line, Map<String, String> named) {
    if (line instanceof ObjectNode object) {
      ObjectNode copy = object.objectNode();
      object.properties().forEach(e -> copy.set(e.getKey(), resolve(e.getValue(), named)));
      return copy;
    }
    if (line instanceof ArrayNode array) {
      ArrayNode copy = array.arrayNode();
      array.forEach(e -> copy.add(resolve(e, named)));
      return copy;
    }
    return line.isTextual() ? TextNode.valueOf(text(line.textValue(), named)) : line;
  }

  private String text(String text, Map<String, String> named) {
    Matcher relative = QUALIFIED.matcher(text);
    if (relative.matches()) {
      LocalDate counted = workingDays(Integer.parseInt(relative.group(2)));
      LocalDate day =
          switch (Objects.toString(relative.group(1), "")) {
            case "day before " -> counted.minusDays(1);
            case "school day near " -> DemoSchoolTerms.nearestDay(counted, calendar);
            default -> counted;
          };
      return relative.group(3) == null
          ? day.toString()
          : LondonTime.at(day, LocalTime.parse(relative.group(3))).toString();
    }
    if (PERIOD.matcher(text).matches()) {
      return today.minus(Period.parse(text)).toString();
    }
    if (text.equals("$last-year")) {
      return financialYear(today).previous().label();
    }
    return text.startsWith("$") ? named.getOrDefault(text, text) : text;
  }

  /** Returns a relative time, unless it is today or later. A day alone means mid-morning. */
  Optional<Instant> pastTime(String text) {
    Matcher relative = RELATIVE.matcher(text);
    if (!relative.matches()) {
      throw new IllegalStateException(text + " is not a time such as T-3 10:00");
    }
    LocalTime time = relative.group(2) == null ? MID_MORNING : LocalTime.parse(relative.group(2));
    return Optional.of(workingDays(Integer.parseInt(relative.group(1))))
        .filter(today::isAfter)
        .map(day -> LondonTime.at(day, time));
  }

  /** Returns whether a relative time is later than the last financial year. */
  boolean isInThisFinancialYear(String text) {
    LocalDate day = pastTime(text).map(LondonTime::dayOf).orElse(today);
    return financialYear(day).equals(financialYear(today));
  }

  private static ReportPeriod financialYear(LocalDate day) {
    return ReportPeriod.containing(day, Month.APRIL, ReportPeriod.YEAR);
  }

  private LocalDate workingDays(int count) {
    LocalDate day = today;
    int step = count < 0 ? -1 : 1;
    for (int left = Math.abs(count); left > 0; ) {
      day = day.plusDays(step);
      left -= calendar.isWorkingDay(day) ? 1 : 0;
    }
    return day;
  }
}
