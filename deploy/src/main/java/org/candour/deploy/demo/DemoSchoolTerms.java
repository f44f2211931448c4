package org.candour.deploy.demo;

import java.time.LocalDate;
import java.time.MonthDay;
import java.util.List;
import org.candour.domain.time.WorkingCalendar;

/** The days on which a school in England is open, whatever the year and the area. */
final class DemoSchoolTerms {
  private record HalfTerm(MonthDay first, MonthDay last) {
    HalfTerm(String first, String last) {
      this(MonthDay.parse("--" + first), MonthDay.parse("--" + last));
    }

    boolean contains(MonthDay day) {
      return !day.isBefore(first) && !day.isAfter(last);
    }
  }

  /** The gap in spring is wide, because Easter moves. */
  private static final List<HalfTerm> HALF_TERMS =
      List.of(
          new HalfTerm("01-08", "02-09"),
          new HalfTerm("02-25", "03-19"),
          new HalfTerm("04-28", "05-22"),
          new HalfTerm("06-06", "07-17"),
          new HalfTerm("09-08", "10-19"),
          new HalfTerm("11-05", "12-17"));

  private DemoSchoolTerms() {}

  static LocalDate nearestDay(LocalDate day, WorkingCalendar calendar) {
    for (int distance = 0; ; distance++) {
      for (LocalDate near : List.of(day.minusDays(distance), day.plusDays(distance))) {
        if (calendar.isWorkingDay(near)
            && HALF_TERMS.stream().anyMatch(term -> term.contains(MonthDay.from(near)))) {
          return near;
        }
      }
    }
  }
}
