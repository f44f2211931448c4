package org.candour.config.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.MonthDay;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.candour.config.BundledFrameworks;
import org.candour.config.FrameworkReadResult;
import org.candour.config.PolicyFixtures;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected dates are those published at gov.uk/bank-holidays from 2012 onwards. */
@DisplayName("The bank holidays of Scotland and of Northern Ireland")
class OtherRegionsTest {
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
