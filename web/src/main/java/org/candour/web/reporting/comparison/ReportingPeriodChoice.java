package org.candour.web.reporting.comparison;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.web.common.Link;

/**
 * The selected reporting period for referrals: a calendar year, or the twelve months up to today.
 *
 * @param code its URL form: a year, or empty
 */
public record ReportingPeriodChoice(String code, InclusiveDateRange period, String label) {
  private static final int YEARS = 6;

  /** Parses the year, falling back to the last twelve months if it is not one of those offered. */
  public static ReportingPeriodChoice of(String year, LocalDate today) {
    return years(today)
        .filter(y -> year.equals(Integer.toString(y)))
        .mapToObj(ReportingPeriodChoice::ofYear)
        .findFirst()
        .orElseGet(
            () ->
                new ReportingPeriodChoice(
                    "", InclusiveDateRange.yearTo(today), "the last 12 months"));
  }

  private static IntStream years(LocalDate today) {
    return IntStream.range(0, YEARS).map(back -> today.getYear() - back);
  }

  private static ReportingPeriodChoice ofYear(int year) {
    InclusiveDateRange period =
        new InclusiveDateRange(LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31));
    return new ReportingPeriodChoice(Integer.toString(year), period, Integer.toString(year));
  }

  /** Returns a link for each period offered. */
  public List<Link> links(String address, LocalDate today) {
    List<Link> links = new ArrayList<>();
    links.add(new Link("Last 12 months", address, code.isEmpty()));
    years(today)
        .mapToObj(Integer::toString)
        .forEach(y -> links.add(new Link(y, address + "?received=" + y, code.equals(y))));
    return links;
  }

  /** Returns the URL with this period and one more query parameter. */
  public String urlWith(String address, String name, String value) {
    return address + "?" + (code.isEmpty() ? "" : "received=" + code + "&") + name + "=" + value;
  }
}
