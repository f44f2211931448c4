package org.candour.web.common.form;

import static org.candour.web.TestPageRenderer.formData;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.domain.time.EventTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A date in a form")
class DateInputTest {
  private static DateInput read(String day, String month, String year, String time) {
    return DateInput.read(
        "d", formData("d-day", day, "d-month", month, "d-year", year, "d-time", time));
  }

  private static String formatted(String day, String month, String year, String time) {
    return read(day, month, year, time).when().map(EventTime::displayText).orElse("none");
  }

  @Nested
  class Is_read {
    @Test
    void as_a_day_when_the_time_is_left_out() {
      assertEquals("14 January 2026", formatted("14", "1", "2026", ""));
    }

    @Test
    void with_the_month_by_its_name() {
      assertEquals("14 January 2026", formatted(" 14", "Jan", "2026", ""));
      assertEquals("1 September 2026", formatted("1", "september", "2026", ""));
    }

    @Test
    void with_the_time_as_people_write_it() {
      assertEquals("14 January 2026 at 9:15am", formatted("14", "1", "2026", "9:15am"));
      assertEquals("14 January 2026 at 2:30pm", formatted("14", "1", "2026", "14.30"));
      assertEquals("14 January 2026 at midday", formatted("14", "1", "2026", "12 pm"));
    }

    @Test
    void in_other_common_spellings() {
      assertEquals("14 January 2026", formatted("14th", "1", "2026\u00a0", ""));
      for (String half : new String[] {"0930", "9 30", "9.30am.", "9.30 a.m."}) {
        assertEquals("14 January 2026 at 9:30am", formatted("14", "1", "2026", half));
      }
      assertEquals("14 January 2026 at 10am", formatted("14", "1", "2026", "10 o’clock"));
      assertEquals("14 January 2026 at 2pm", formatted("14", "1", "2026", "2 pm"));
      assertEquals("14 January 2026 at 9:30am", formatted("14", "1", "2026", "9.30 a.m."));
      assertEquals("14 January 2026 at midday", formatted("14", "1", "2026", "Midday"));
      assertEquals("14 January 2026 at midday", formatted("14", "1", "2026", "12 noon"));
    }

    @Test
    void as_nothing_when_all_is_empty() {
      DateInput nothing = read("", "", "", "");
      assertTrue(nothing.when().isEmpty() && nothing.error().isEmpty());
    }
  }

  @Nested
  class Is_refused {
    @Test
    void when_there_is_no_such_day() {
      assertEquals("must be a real date", read("30", "2", "2026", "").error().orElse(""));
      assertEquals("must be a real date", read("x", "1", "2026", "").error().orElse(""));
    }

    @Test
    void with_a_suggestion_when_the_year_is_abbreviated() {
      assertEquals(
          "must have a year with 4 numbers, such as 2019",
          read("14", "1", "19", "").error().orElse(""));
      assertEquals(
          "must have a year with 4 numbers, such as 1985",
          read("14", "1", "85", "").error().orElse(""));
    }

    @Test
    void when_nothing_can_be_counted_from_so_far_ahead() {
      String message = "must be in the years 1900 to 2150";
      assertEquals(message, read("24", "12", "2999", "").error().orElse(""));
      assertEquals(message, read("1", "1", "2151", "9am").error().orElse(""));
      assertEquals(message, read("31", "12", "1899", "").error().orElse(""));
      assertEquals("31 December 2150", formatted("31", "12", "2150", ""));
    }

    @Test
    void when_a_part_is_missing() {
      assertEquals(
          "must have a day, a month and a year", read("", "1", "2026", "").error().orElse(""));
    }

    @Test
    void when_there_is_no_such_time() {
      assertTrue(read("14", "1", "2026", "25:00").error().isPresent());
      assertTrue(read("14", "1", "2026", "13pm").error().isPresent());
      assertEquals(
          "must say whether it is 2am or 2pm", read("14", "1", "2026", "2").error().orElse(""));
    }

    @Test
    void when_the_clock_change_skipped_that_hour() {
      assertTrue(
          read("29", "3", "2026", "1:30").error().orElse("").contains("clocks went forward"));
    }
  }
}
