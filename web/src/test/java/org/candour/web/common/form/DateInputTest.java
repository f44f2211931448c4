package org.candour.web.common.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.domain.time.EventTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A date in a form")
class DateInputTest {
  private static DateInput read(String day, String month, String year, String time) {
    return DateInput.read(
        "d", formData("d-day", day, "d-month", month, "d-year", year, "d-time", time));
  }

  private static String formatted(String day, String month, String year, String time) {
    return read(day, month, year, time).when().map(EventTime::displayText).orElse("none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ' 14' | Jan       | 2026         | 14 January 2026
          1     | september | 2026         | 1 September 2026
          14th  | 1         | '2026\u00a0' | 14 January 2026
          31    | 12        | 2150         | 31 December 2150
          """)
  void is_a_day_when_the_time_is_left_out(String day, String month, String year, String shown) {
    assertEquals(shown, formatted(day, month, year, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          9:15am                         | 9:15am
          14.30                          | 2:30pm
          0930; 9 30; 9.30am.; 9.30 a.m. | 9:30am
          10 o’clock                     | 10am
          2 pm                           | 2pm
          14h30; 1430 hrs; 14:30, approx | 2:30pm
          half past two in the afternoon | 2:30pm
          about 3pm; 3ish pm             | 3pm
          02:30; 0230                    | 2:30am
          12 pm; Midday; 12 noon         | midday
          """)
  void has_the_time_as_people_write_it(String spellings, String shown) {
    for (String time : spellings.split("; ", -1)) {
      assertEquals("14 January 2026 at " + shown, formatted("14", "1", "2026", time), time);
    }
  }

  @Test
  void is_nothing_when_all_is_empty() {
    DateInput nothing = read("", "", "", "");
    assertTrue(nothing.when().isEmpty() && nothing.error().isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 | 2  | 2026 | ''    | must be a real date
          x  | 1  | 2026 | ''    | must be a real date
          14 | 1  | 19   | ''    | must have a year with 4 numbers, such as 2019
          14 | 1  | 85   | ''    | must have a year with 4 numbers, such as 1985
          24 | 12 | 2999 | ''    | must be in the years 1900 to 2150
          1  | 1  | 2151 | 9am   | must be in the years 1900 to 2150
          31 | 12 | 1899 | ''    | must be in the years 1900 to 2150
          '' | 1  | 2026 | ''    | must have a day, a month and a year
          14 | 1  | 2026 | 25:00 | must
          14 | 1  | 2026 | 13am  | must
          14 | 1  | 2026 | 2     | must say whether it is 2am or 2pm
          14 | 1  | 2026 | about 3ish | must say whether it is 3am or 3pm
          14 | 1  | 2026 | half past two | must say whether it is 2:30am or 2:30pm
          14 | 1  | 2026 | 2.30  | must say whether it is 2:30am or 2:30pm
          14 | 1  | 2026 | 25:70 | must have a time such as
          14 | 1  | 2026 | before 3pm | must have a time such as
          14 | 1  | 2026 | 2-3pm | must have a time such as
          29 | 3  | 2026 | 01:30 | clocks went forward
          """)
  void is_refused(String day, String month, String year, String time, String message) {
    assertThat(read(day, month, year, time).error().orElseThrow()).contains(message);
  }
}
