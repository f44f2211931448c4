package org.candour.config.calendar;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.domain.time.WorkingCalendar;

/**
 * Provides working calendars based on a region's bank holidays. These are the days published at
 * gov.uk/bank-holidays from {@link #KNOWN_FROM} to {@link #KNOWN_UNTIL}, with substitute days for
 * those that fall on a weekend. Later years follow the usual rules. The government may yet add or
 * move a holiday in them, so a deadline counted past that range is provisional.
 *
 * <p>When the government announces a one-off holiday, a partnership can add it immediately as a
 * closure day.
 */
public final class BankHolidays {

  /** The region id for England and Wales, which share their bank holidays. */
  public static final String ENGLAND_AND_WALES = "england-and-wales";

  /** Jollyday's subdivision codes, by the region name used in frameworks. */
  private static final Map<String, String> CODES =
      Map.of(ENGLAND_AND_WALES, "eng", "scotland", "sct", "northern-ireland", "nir");

  /** Calendars cached by region on first use. */
  private static final Map<String, WorkingCalendar> CALENDARS = new ConcurrentHashMap<>();

  /** The start of the listed range, earlier than any case that the service handles. */
  public static final LocalDate KNOWN_FROM = LocalDate.of(2012, 1, 1);

  /** The end of the last year for which the government has published bank holidays. */
  public static final LocalDate KNOWN_UNTIL = LocalDate.of(2028, 12, 31);

  /** The end of the listed range, later than any deadline that is counted in working days. */
  private static final LocalDate LISTED_UNTIL = LocalDate.of(2099, 12, 31);

  private BankHolidays() {}

  public static Set<String> regions() {
    return new TreeSet<>(CODES.keySet());
  }

  /**
   * Returns a region's calendar, without closure days.
   *
   * @throws IllegalArgumentException if the region is unknown
   */
  public static WorkingCalendar of(String region) {
    String code = CODES.get(region);
    if (code == null) {
      throw new IllegalArgumentException(
          "There are no bank holidays for the region \""
              + region
              + "\"; there are for "
              + regions());
    }
    return CALENDARS.computeIfAbsent(
        region,
        regionName ->
            new WorkingCalendar(
                regionName,
                1,
                JollydayHolidayLoader.load(code, KNOWN_FROM, LISTED_UNTIL),
                KNOWN_UNTIL));
  }

  /**
   * Returns a partnership's calendar: its region's bank holidays plus its own closure days.
   *
   * @param name the name of the calendar's owner
   * @param version the version of the closure days
   * @param closures the name of each closure, by date
   * @throws IllegalArgumentException if the region is unknown
   */
  public static WorkingCalendar of(
      String region, String name, int version, Map<LocalDate, String> closures) {
    return of(region).withClosures(name, version, closures);
  }
}
