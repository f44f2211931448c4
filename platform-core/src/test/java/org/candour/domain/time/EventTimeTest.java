package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.at;
import static org.candour.domain.time.TimeFixtures.day;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.utc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The time of an event")
class EventTimeTest {

  @Nested
  @DisplayName("At a moment")
  class AtAMoment {

    @Test
    void has_microsecond_precision() {
      assertEquals(
          Instant.parse("2026-03-06T16:00:00.123456Z"),
          utc("2026-03-06T16:00:00.123456789Z").instant());
    }

    @Test
    void starts_and_ends_at_that_instant() {
      AtInstant moment = at("Mon 6 Jul 2026 0:30");

      assertEquals(day("Mon 6 Jul 2026"), moment.day());
      assertEquals(Instant.parse("2026-07-05T23:30:00Z"), moment.start());
      assertEquals(moment.start(), moment.last());
      assertFalse(moment.dayOnly());
    }

    @ParameterizedTest(name = "{0} is {1}")
    @CsvSource({
      "2026-01-14T09:15:59Z, 14 January 2026 at 9:15am",
      "2026-01-14T00:05:00Z, 14 January 2026 at 12:05am",
      "2026-01-14T12:00:00Z, 14 January 2026 at midday",
      "2026-01-14T12:01:00Z, 14 January 2026 at 12:01pm",
      "2026-01-14T00:00:00Z, 14 January 2026 at midnight (the start of the day)",
      "2026-01-14T13:00:00Z, 14 January 2026 at 1pm",
      "2026-07-14T13:00:00Z, 14 July 2026 at 2pm",
      "2026-09-01T22:59:00Z, 1 September 2026 at 11:59pm"
    })
    void is_formatted_in_local_time(String instant, String text) {
      assertEquals(text, utc(instant).displayText());
    }
  }

  @Nested
  @DisplayName("On a day")
  class OnADay {

    @Test
    void is_any_moment_of_that_day() {
      OnDate sunday = on("Sun 29 Mar 2026");

      assertEquals(Instant.parse("2026-03-29T00:00:00Z"), sunday.start());
      assertEquals(Instant.parse("2026-03-29T22:59:59.999999Z"), sunday.last());
      assertTrue(sunday.dayOnly());
      assertEquals("29 March 2026", sunday.displayText());
    }
  }

  @Nested
  @DisplayName("In an implausible year")
  class InAnImplausibleYear {

    @Test
    void is_refused() {
      LocalDate slip = LocalDate.of(20_026, 3, 6);

      assertThrows(IllegalArgumentException.class, () -> new OnDate(slip));
      assertThrows(IllegalArgumentException.class, () -> new OnDate(LocalDate.of(1899, 12, 31)));
      assertThrows(
          IllegalArgumentException.class, () -> new AtInstant(Instant.MIN.plusSeconds(99_999)));
      assertThrows(IllegalArgumentException.class, () -> utc("3000-01-01T00:00:00Z"));
    }

    @Test
    void is_formatted_with_every_digit_so_that_the_typo_shows() {
      assertEquals("6 March 0026", LondonTime.format(LocalDate.of(26, 3, 6)));
      assertEquals("6 March +20026", LondonTime.format(LocalDate.of(20_026, 3, 6)));
    }

    @Test
    void the_first_and_last_supported_days_are_accepted() {
      assertEquals(1900, new OnDate(LocalDate.of(1900, 1, 1)).day().getYear());
      assertEquals(2999, new OnDate(LocalDate.of(2999, 12, 31)).day().getYear());
    }
  }
}
