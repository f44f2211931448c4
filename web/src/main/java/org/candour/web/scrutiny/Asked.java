package org.candour.web.scrutiny;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.casework.command.Period;
import org.candour.web.shared.Link;

/**
 * The selected reporting period for referrals: a calendar year, or the twelve months up to today.
 *
 * @param code its URL form: a year, or empty
 */
record Asked(String code, Period period, String words) {
  private static final int YEARS = 6;

  /** Parses the year, falling back to the last twelve months if it is not one of those offered. */
  static Asked of(String year, LocalDate today) {
    return years(today)
        .filter(y -> year.equals(Integer.toString(y)))
        .mapToObj(Asked::ofYear)
        .findFirst()
        .orElseGet(() -> new Asked("", Period.yearTo(today), "the last 12 months"));
  }

  private static IntStream years(LocalDate today) {
    return IntStream.range(0, YEARS).map(back -> today.getYear() - back);
  }

  private static Asked ofYear(int year) {
    Period period = new Period(LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31));
    return new Asked(Integer.toString(year), period, Integer.toString(year));
  }

  /** Returns a link for each period offered. */
  List<Link> links(String address, LocalDate today) {
    List<Link> links = new ArrayList<>();
    links.add(new Link("Last 12 months", address, code.isEmpty()));
    years(today)
        .mapToObj(Integer::toString)
        .forEach(y -> links.add(new Link(y, address + "?received=" + y, code.equals(y))));
    return links;
  }

  /** Returns the URL with this period and one more query parameter. */
  String with(String address, String name, String value) {
    return address + "?" + (code.isEmpty() ? "" : "received=" + code + "&") + name + "=" + value;
  }
}
