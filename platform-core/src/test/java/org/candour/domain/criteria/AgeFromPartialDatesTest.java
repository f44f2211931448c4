package org.candour.domain.criteria;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.time.OnDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An age calculated from partial dates")
class AgeFromPartialDatesTest {
  private static final Criterion ADULT =
      new Criterion.AgeAt("born", "died", 16, Criterion.AgeAt.OLDEST, "The person was 16 or over");
  private static final Criterion CHILD =
      new Criterion.AgeAt("born", "died", 0, 18, "The person was a child");

  private static Value date(String text) {
    return Value.Partly.parse(text)
        .orElseGet(() -> new Value.Moment(new OnDate(LocalDate.parse(text))));
  }

  private static Finding evaluate(Criterion test, String born, String died) {
    return test.evaluate(new Facts(Map.of("born", date(born), "died", date(died))));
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
  void is_decided_when_every_possible_day_gives_the_same_answer(
      String born, String died, Answer answer) {
    assertEquals(answer, evaluate(ADULT, born, died).answer());
  }

  @ParameterizedTest
  @CsvSource({
    "2026, 2026, YES",
    "2026, 2026-01-05, YES",
    "2008, 2026, NOT_KNOWN",
    "2007, 2026, NO"
  })
  void is_never_negative(String born, String died, Answer answer) {
    assertEquals(answer, evaluate(CHILD, born, died).answer());
  }

  @Test
  void asks_for_the_exact_day_when_it_would_decide_the_answer() {
    String message = evaluate(ADULT, "2010", "2026-12-01").why();
    assertTrue(message.contains("the full date is needed"), message);
    assertEquals(
        "this is not known: The person was 16 or over",
        ADULT.evaluate(new Facts(Map.of("born", date("2010")))).why());
    assertEquals(
        Optional.empty(),
        Optional.of(evaluate(ADULT, "1990", "2026").why()).filter(w -> w.contains("needs")));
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
  void decides_whether_a_partial_date_is_recent_where_possible(
      String seen, String died, Answer answer) {
    Criterion lately =
        new Criterion.NotLongBefore("born", 24, ChronoUnit.MONTHS, "died", "Seen lately");
    assertEquals(answer, evaluate(lately, seen, died).answer());
  }
}
