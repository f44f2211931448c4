package org.candour.config.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.candour.config.calendar.BankHolidays.ENGLAND_AND_WALES;
import static org.candour.config.calendar.BankHolidays.KNOWN_FROM;
import static org.candour.config.calendar.BankHolidays.KNOWN_UNTIL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.candour.domain.time.WorkingCalendar;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected dates are those published at gov.uk/bank-holidays from 2012 onwards. */
@DisplayName("The bank holidays")
class BankHolidaysTest {

  private final WorkingCalendar calendar = BankHolidays.of(ENGLAND_AND_WALES);

  @Nested
  @DisplayName("Are those the government published")
  class AreThosePublished {

    @ParameterizedTest(name = "in {0}")
    @CsvSource(
        delimiter = '|',
        value = {
          "2012 | 2 Jan, 6 Apr, 9 Apr, 7 May, 4 Jun, 5 Jun, 27 Aug, 25 Dec, 26 Dec",
          "2013 | 1 Jan, 29 Mar, 1 Apr, 6 May, 27 May, 26 Aug, 25 Dec, 26 Dec",
          "2014 | 1 Jan, 18 Apr, 21 Apr, 5 May, 26 May, 25 Aug, 25 Dec, 26 Dec",
          "2015 | 1 Jan, 3 Apr, 6 Apr, 4 May, 25 May, 31 Aug, 25 Dec, 28 Dec",
          "2016 | 1 Jan, 25 Mar, 28 Mar, 2 May, 30 May, 29 Aug, 26 Dec, 27 Dec",
          "2017 | 2 Jan, 14 Apr, 17 Apr, 1 May, 29 May, 28 Aug, 25 Dec, 26 Dec",
          "2018 | 1 Jan, 30 Mar, 2 Apr, 7 May, 28 May, 27 Aug, 25 Dec, 26 Dec",
          "2019 | 1 Jan, 19 Apr, 22 Apr, 6 May, 27 May, 26 Aug, 25 Dec, 26 Dec",
          "2020 | 1 Jan, 10 Apr, 13 Apr, 8 May, 25 May, 31 Aug, 25 Dec, 28 Dec",
          "2021 | 1 Jan, 2 Apr, 5 Apr, 3 May, 31 May, 30 Aug, 27 Dec, 28 Dec",
          "2022 | 3 Jan, 15 Apr, 18 Apr, 2 May, 2 Jun, 3 Jun, 29 Aug, 19 Sep, 26 Dec, 27 Dec",
          "2023 | 2 Jan, 7 Apr, 10 Apr, 1 May, 8 May, 29 May, 28 Aug, 25 Dec, 26 Dec",
          "2024 | 1 Jan, 29 Mar, 1 Apr, 6 May, 27 May, 26 Aug, 25 Dec, 26 Dec",
          "2025 | 1 Jan, 18 Apr, 21 Apr, 5 May, 26 May, 25 Aug, 25 Dec, 26 Dec",
          "2026 | 1 Jan, 3 Apr, 6 Apr, 4 May, 25 May, 31 Aug, 25 Dec, 28 Dec",
          "2027 | 1 Jan, 26 Mar, 29 Mar, 3 May, 31 May, 30 Aug, 27 Dec, 28 Dec",
          "2028 | 3 Jan, 14 Apr, 17 Apr, 1 May, 29 May, 28 Aug, 25 Dec, 26 Dec"
        })
    void and_no_others(int year, String days) {
      published(ENGLAND_AND_WALES, year, days);
    }
  }

  @Nested
  @DisplayName("Are named as people name them")
  class AreNamed {

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
        delimiter = '|',
        value = {
          "2026-01-01 | New Year's Day",
          "2026-04-03 | Good Friday",
          "2026-04-06 | Easter Monday",
          "2026-05-04 | Early May bank holiday",
          "2026-05-25 | Spring bank holiday",
          "2026-08-31 | Summer bank holiday",
          "2026-12-25 | Christmas Day",
          "2026-12-28 | Boxing Day (substitute day)",
          "2022-01-03 | New Year's Day (substitute day)",
          "2022-12-27 | Christmas Day (substitute day)",
          "2012-06-05 | Queen's Diamond Jubilee",
          "2022-06-03 | Queen's Platinum Jubilee",
          "2022-09-19 | State Funeral of Queen Elizabeth II",
          "2023-05-08 | Coronation of King Charles III"
        })
    void in_english(LocalDate day, String name) {
      assertEquals(name, calendar.closures().get(day));
    }

    @Test
    void each_one_of_them() {
      assertFalse(calendar.closures().containsValue("Bank holiday"));
    }
  }

  @Test
  void are_the_same_in_wales_as_in_england() {
    Map<LocalDate, String> england = JollydayHolidayLoader.load("eng", KNOWN_FROM, KNOWN_UNTIL);

    assertEquals(england, JollydayHolidayLoader.load("wls", KNOWN_FROM, KNOWN_UNTIL));
  }

  @Test
  void follow_the_usual_rules_after_the_last_published_year() {
    assertEquals(LocalDate.of(2028, 12, 31), calendar.knownUntil());
    assertEquals("Good Friday", calendar.closures().get(LocalDate.of(2029, 3, 30)));
    assertEquals("Christmas Day", calendar.closures().get(LocalDate.of(2029, 12, 25)));
    assertEquals("Christmas Day", calendar.closures().get(LocalDate.of(2099, 12, 25)));
  }

  @Test
  void carry_the_name_of_the_region() {
    assertEquals("england-and-wales version 1", calendar.toString());
  }

  @Test
  void of_another_region_are_refused_and_the_regions_named() {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> BankHolidays.of("atlantis"));

    assertEquals(
        "There are no bank holidays for the region \"atlantis\"; there are for"
            + " [england-and-wales, northern-ireland, scotland]",
        refused.getMessage());
  }

  @Test
  void are_joined_by_a_partnerships_own_closure_days() {
    LocalDate closed = LocalDate.of(2026, 12, 29);

    WorkingCalendar own =
        BankHolidays.of(ENGLAND_AND_WALES, "a partnership", 3, Map.of(closed, "Offices closed"));

    assertFalse(own.isWorkingDay(closed));
    assertFalse(own.isWorkingDay(LocalDate.of(2026, 12, 28)));
    assertTrue(calendar.isWorkingDay(closed));
    assertEquals("a partnership version 3", own.toString());
  }

  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH);

  private static void published(String region, int year, String days) {
    List<LocalDate> published =
        Arrays.stream(days.split(", "))
            .map(day -> MonthDay.parse(day, DAY).atYear(year))
            .sorted()
            .toList();
    assertEquals(
        published,
        BankHolidays.of(region).closures().keySet().stream()
            .filter(day -> day.getYear() == year)
            .toList());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "2012 | 2 Jan, 3 Jan, 6 Apr, 7 May, 4 Jun, 5 Jun, 6 Aug, 30 Nov, 25 Dec, 26 Dec",
        "2013 | 1 Jan, 2 Jan, 29 Mar, 6 May, 27 May, 5 Aug, 2 Dec, 25 Dec, 26 Dec",
        "2014 | 1 Jan, 2 Jan, 18 Apr, 5 May, 26 May, 4 Aug, 1 Dec, 25 Dec, 26 Dec",
        "2015 | 1 Jan, 2 Jan, 3 Apr, 4 May, 25 May, 3 Aug, 30 Nov, 25 Dec, 28 Dec",
        "2016 | 1 Jan, 4 Jan, 25 Mar, 2 May, 30 May, 1 Aug, 30 Nov, 26 Dec, 27 Dec",
        "2017 | 2 Jan, 3 Jan, 14 Apr, 1 May, 29 May, 7 Aug, 30 Nov, 25 Dec, 26 Dec",
        "2018 | 1 Jan, 2 Jan, 30 Mar, 7 May, 28 May, 6 Aug, 30 Nov, 25 Dec, 26 Dec",
        "2019 | 1 Jan, 2 Jan, 19 Apr, 6 May, 27 May, 5 Aug, 2 Dec, 25 Dec, 26 Dec",
        "2020 | 1 Jan, 2 Jan, 10 Apr, 8 May, 25 May, 3 Aug, 30 Nov, 25 Dec, 28 Dec",
        "2021 | 1 Jan, 4 Jan, 2 Apr, 3 May, 31 May, 2 Aug, 30 Nov, 27 Dec, 28 Dec",
        "2022 | 3 Jan, 4 Jan, 15 Apr, 2 May, 2 Jun, 3 Jun, 1 Aug, 19 Sep, 30 Nov, 26 Dec, 27 Dec",
        "2023 | 2 Jan, 3 Jan, 7 Apr, 1 May, 8 May, 29 May, 7 Aug, 30 Nov, 25 Dec, 26 Dec",
        "2024 | 1 Jan, 2 Jan, 29 Mar, 6 May, 27 May, 5 Aug, 2 Dec, 25 Dec, 26 Dec",
        "2025 | 1 Jan, 2 Jan, 18 Apr, 5 May, 26 May, 4 Aug, 1 Dec, 25 Dec, 26 Dec",
        "2026 | 1 Jan, 2 Jan, 3 Apr, 4 May, 25 May, 15 Jun, 3 Aug, 30 Nov, 25 Dec, 28 Dec",
        "2027 | 1 Jan, 4 Jan, 26 Mar, 3 May, 31 May, 2 Aug, 30 Nov, 27 Dec, 28 Dec"
      })
  void are_those_published_for_scotland(int year, String days) {
    published("scotland", year, days);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "2012 | 2 Jan, 19 Mar, 6 Apr, 9 Apr, 7 May, 4 Jun, 5 Jun, 12 Jul, 27 Aug, 25 Dec, 26 Dec",
        "2013 | 1 Jan, 18 Mar, 29 Mar, 1 Apr, 6 May, 27 May, 12 Jul, 26 Aug, 25 Dec, 26 Dec",
        "2014 | 1 Jan, 17 Mar, 18 Apr, 21 Apr, 5 May, 26 May, 14 Jul, 25 Aug, 25 Dec, 26 Dec",
        "2015 | 1 Jan, 17 Mar, 3 Apr, 6 Apr, 4 May, 25 May, 13 Jul, 31 Aug, 25 Dec, 28 Dec",
        "2016 | 1 Jan, 17 Mar, 25 Mar, 28 Mar, 2 May, 30 May, 12 Jul, 29 Aug, 26 Dec, 27 Dec",
        "2017 | 2 Jan, 17 Mar, 14 Apr, 17 Apr, 1 May, 29 May, 12 Jul, 28 Aug, 25 Dec, 26 Dec",
        "2018 | 1 Jan, 19 Mar, 30 Mar, 2 Apr, 7 May, 28 May, 12 Jul, 27 Aug, 25 Dec, 26 Dec",
        "2019 | 1 Jan, 18 Mar, 19 Apr, 22 Apr, 6 May, 27 May, 12 Jul, 26 Aug, 25 Dec, 26 Dec",
        "2020 | 1 Jan, 17 Mar, 10 Apr, 13 Apr, 8 May, 25 May, 13 Jul, 31 Aug, 25 Dec, 28 Dec",
        "2021 | 1 Jan, 17 Mar, 2 Apr, 5 Apr, 3 May, 31 May, 12 Jul, 30 Aug, 27 Dec, 28 Dec",
        "2022 | 3 Jan, 17 Mar, 15 Apr, 18 Apr, 2 May, 2 Jun, 3 Jun, 12 Jul, 29 Aug, 19 Sep, 26 Dec,"
            + " 27 Dec",
        "2023 | 2 Jan, 17 Mar, 7 Apr, 10 Apr, 1 May, 8 May, 29 May, 12 Jul, 28 Aug, 25 Dec, 26 Dec",
        "2024 | 1 Jan, 18 Mar, 29 Mar, 1 Apr, 6 May, 27 May, 12 Jul, 26 Aug, 25 Dec, 26 Dec",
        "2025 | 1 Jan, 17 Mar, 18 Apr, 21 Apr, 5 May, 26 May, 14 Jul, 25 Aug, 25 Dec, 26 Dec",
        "2026 | 1 Jan, 17 Mar, 3 Apr, 6 Apr, 4 May, 25 May, 13 Jul, 31 Aug, 25 Dec, 28 Dec",
        "2027 | 1 Jan, 17 Mar, 26 Mar, 29 Mar, 3 May, 31 May, 12 Jul, 30 Aug, 27 Dec, 28 Dec"
      })
  void are_those_published_for_northern_ireland(int year, String days) {
    published("northern-ireland", year, days);
  }

  private static FrameworkReadResult inRegion(String region) {
    String text = new String(BundledFrameworks.text(BundledFrameworks.example()), UTF_8);
    return PolicyFixtures.read(
        text.replaceFirst("bank holidays: [a-z-]+", "bank holidays: " + region));
  }

  /** The error for an unknown region lists the valid regions. */
  @Test
  void are_there_for_every_region_that_a_framework_may_name() {
    String told = inRegion("atlantis").frameworkErrors().get(0).describe();
    for (String region : BankHolidays.regions()) {
      assertTrue(told.contains(region), told);
      assertEquals(region, inRegion(region).framework().orElseThrow().bankHolidays());
      assertFalse(BankHolidays.of(region).closures().containsValue("Bank holiday"), "has a name");
    }
    assertEquals(
        BankHolidays.regions().size(),
        told.split("(?=england-|scotland|northern-)", -1).length - 1);
  }
}
