package org.candour.domain.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChronologyTest {
  private static Map<String, Value> at(String time) {
    return Map.of(Chronology.TIME, new Value.Text(time));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          14:30 | 14:30; 2.30 pm; 2:30PM; 2.30 p.m.; 230pm; 2 30 pm; 14h30; 1430 hrs; 1430h; 14.30hrs
          14:30 | 14:30pm; 14:30:59; 14:30 BST; half past two in the afternoon; half two pm; two thirty pm
          14:30 | 14:30, approx; approx. 14:30; c.1430; ~2.30pm; 2.30ish pm; 2.30pm-ish; 14:30?; @ 1430
          14:30 | 2.30-3.30pm; 1430 to 1500; between 2.30 and 3pm; 14:30, to 15 March 2026; just after 2.30pm
          08:00 | 0800; 800; 8; 8am; 8 o’clock; 08h; eight in the morning; about 8ish; 8-9; 8 - 1pm; 8:00 at school
          12:00 | noon; Midday; 12 noon; 12pm; about noon; twelve o'clock
          00:00 | midnight; 12 midnight; 12am; 0000; 12 at night; 00:00am
          23:45 | 11:45pm; quarter to midnight; a quarter to twelve at night; 2345 hours
          02:10 | 0210; 2.10; ten past two at night; 10 past 2 am
          20:35 | twenty-five to nine in the evening; 8.35 in the evening
          12:45 | quarter to one in the afternoon
          22:00 | 10-2am; ten at night
          """)
  void reads_a_time_as_people_write_it(LocalTime time, String spellings) {
    for (String typed : spellings.split("; ", -1)) {
      assertThat(Chronology.time(at(typed))).as(typed).contains(time);
    }
  }

  @Test
  void finds_no_time_in_words_or_in_other_numbers() {
    assertThat(
            List.of(
                "evening",
                "about 3ish",
                "half past two",
                "25:70",
                "10 minutes later",
                "12 hours later",
                "ten days on",
                "12 March",
                "?22.05.16",
                "to 14 March 2026",
                "10 amber alerts",
                ""))
        .allSatisfy(typed -> assertThat(Chronology.time(at(typed))).as(typed).isEmpty());
  }

  @Test
  void sorts_a_day_by_time_with_words_first() {
    List<Map<String, Value>> sent =
        Stream.of("11:45pm", "2.30 pm", "11:00", "midnight", "9:15am", "evening", "0800")
            .map(ChronologyTest::at)
            .toList();

    assertThat(Chronology.sorted(sent).rows())
        .extracting(row -> row.get(Chronology.TIME).displayText())
        .containsExactly("evening", "midnight", "0800", "9:15am", "11:00", "2.30 pm", "11:45pm");
  }

  private static Map<String, Value> saying(String event) {
    return Map.of(Chronology.EVENT, new Value.Text(event));
  }

  @Test
  void sorts_events_without_a_time_by_the_clock_time_that_starts_their_text() {
    List<String> inOrder =
        List.of(
            "A visit at 23:00",
            "07:05: Call from a neighbour. " + "More. ".repeat(50),
            "9.15am Late to school",
            "14:30, to 15:00: Call from school",
            "1600 hrs: Interview",
            "21:30: Welfare check");

    assertThat(
            Chronology.sorted(Stream.of(5, 1, 4, 3, 0, 2).map(i -> saying(inOrder.get(i))).toList())
                .rows())
        .extracting(row -> row.get(Chronology.EVENT).displayText())
        .isEqualTo(inOrder);
  }

  @Test
  void takes_no_other_number_in_the_text_for_a_time_and_prefers_the_time_column() {
    assertThat(
            List.of(
                "2.30 paid for lunch",
                "1:1 session",
                "2019: moved",
                "10 amber alerts",
                "12, then 13",
                "50:50 care",
                "1000 hours of care",
                "Midnight feast"))
        .allSatisfy(text -> assertThat(Chronology.time(saying(text))).as(text).isEmpty());
    assertThat(
            Chronology.time(
                Map.of(
                    Chronology.TIME, new Value.Text("evening"),
                    Chronology.EVENT, new Value.Text("07:05: the call was reviewed"))))
        .isEmpty();
  }
}
