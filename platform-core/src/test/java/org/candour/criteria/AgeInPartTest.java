package org.candour.criteria;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.candour.time.On;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An age calculated from partial dates")
class AgeInPartTest {
  private static final Criterion ADULT =
      new Criterion.AgeAt("born", "died", 16, Criterion.AgeAt.OLDEST, "The person was 16 or over");
  private static final Criterion CHILD =
      new Criterion.AgeAt("born", "died", 0, 18, "The person was a child");

  private static Value date(String text) {
    return Value.Partly.read(text).orElseGet(() -> new Value.Moment(new On(LocalDate.parse(text))));
  }

  private static Finding judge(Criterion test, String born, String died) {
    return test.judge(new Facts(Map.of("born", date(born), "died", date(died))));
  }

  @ParameterizedTest
  @CsvSource({
    "1990,       2026-12-01, YES",
    "1990,       2026,       YES",
    "2010,       2026-12-01, NOT_KNOWN",
    "2010,       2026-12-31, YES",
    "2010-11,    2026-12-01, YES",
    "2010-12,    2026-12-01, NOT_KNOWN",
    "2010-12-02, 2026-12-01, NO",
    "2010-12-02, 2026-12,    NOT_KNOWN",
    "2011,       2026-12-31, NO",
    "2011,       2026,       NO",
  })
  void is_what_every_day_in_them_gives(String born, String died, Answer answer) {
    assertEquals(answer, judge(ADULT, born, died).answer());
  }

  @ParameterizedTest
  @CsvSource({
    "2026, 2026, YES",
    "2026, 2026-01-05, YES",
    "2008, 2026, NOT_KNOWN",
    "2007, 2026, NO"
  })
  void is_never_less_than_none(String born, String died, Answer answer) {
    assertEquals(answer, judge(CHILD, born, died).answer());
  }

  @Test
  void says_that_the_day_is_needed_where_it_would_tell() {
    String says = judge(ADULT, "2010", "2026-12-01").why();
    assertTrue(says.contains("it needs the day"), says);
    assertEquals(
        "this is not known: The person was 16 or over",
        ADULT.judge(new Facts(Map.of("born", date("2010")))).why());
    assertEquals(
        Optional.empty(),
        Optional.of(judge(ADULT, "1990", "2026").why()).filter(w -> w.contains("needs")));
  }

  @ParameterizedTest
  @CsvSource({
    "2024-12-01, 2026-12-01, YES",
    "2024-11-30, 2026-12-01, NO",
    "2026-12-02, 2026-12-01, NO",
    "2025,       2026-12-01, YES",
    "2024,       2026-12-01, NOT_KNOWN",
    "2023,       2026-12-01, NO",
    "2026-12,    2026-12-01, NOT_KNOWN",
  })
  void tells_whether_a_day_was_lately_as_far_as_it_is_known(
      String seen, String died, Answer answer) {
    Criterion lately =
        new Criterion.NotLongBefore("born", 24, ChronoUnit.MONTHS, "died", "Seen lately");
    assertEquals(answer, judge(lately, seen, died).answer());
  }
}
