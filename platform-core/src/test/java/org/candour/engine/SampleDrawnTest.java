package org.candour.engine;

import static org.candour.engine.PeopleJournalScenario.ANN;
import static org.candour.engine.PeopleJournalScenario.BEN;
import static org.candour.engine.PeopleJournalScenario.begun;
import static org.candour.engine.PeopleJournalScenario.post;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.rule.Reason;
import org.candour.engine.scrutiny.SampleDraw;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A sample for an audit")
class SampleDrawnTest {
  private static final LocalDate FIRST = LocalDate.of(2025, 1, 1);
  private static final LocalDate LAST = LocalDate.of(2025, 12, 31);

  /** Ben is the scrutineer from 5 January 2026; Ann is the business unit. */
  private final PeopleJournalScenario scrutinised =
      begun().does(post("s1", BEN, "council", "scrutineer"));

  private static SampleDrawn sample(String seed, int size, int population) {
    List<String> cases =
        IntStream.range(0, population).mapToObj(i -> "NS-2025-" + (1000 + i)).toList();
    return new SampleDrawn(
        seed,
        size,
        Optional.empty(),
        FIRST,
        LAST,
        population,
        SampleDraw.hash(cases),
        new SampleDraw(seed, Math.max(0, size)).of(cases));
  }

  private static SampleDrawn of(List<String> drawn) {
    return new SampleDrawn(
        "1", 2, Optional.empty(), FIRST, LAST, 9, SampleDraw.hash(List.of("x")), drawn);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6, 7, 8, 300})
  void is_drawn_by_the_scrutineer_for_any_population_size(int population) {
    PeopleJournalScenario drawn = scrutinised.by(BEN).does(sample("48213377", 7, population));
    assertEquals(Math.min(7, population), ((SampleDrawn) drawn.last().event()).drawn().size());
    assertTrue(drawn.last().effective());
  }

  @Test
  void leaves_appointments_unchanged() {
    PeopleJournalScenario drawn = scrutinised.by(BEN).does(sample("1", 5, 9));
    assertEquals(scrutinised.roster(), drawn.roster());
  }

  @Test
  void cannot_be_drawn_by_other_users() {
    List<Reason> reasons = scrutinised.by(ANN).reasons(sample("1", 5, 9));
    assertEquals(
        List.of("Only the scrutineer can choose an audit sample."),
        reasons.stream().map(Reason::message).toList());
    assertEquals(Reason.Kind.AUTHORITY, reasons.get(0).kind());
  }

  @Test
  void cannot_be_drawn_by_a_past_or_future_scrutineer() {
    PeopleJournalScenario ended = scrutinised.does(scrutinised.endsNow("s1"));
    assertEquals(1, ended.by(BEN).refused(sample("1", 5, 9)).size());
    PeopleJournalScenario later =
        begun()
            .does(
                PeopleJournalScenario.appointed(
                    "s1", BEN, "council", new HoldsPost("scrutineer"), "Tue 6 Jan 2026", Map.of()));
    assertEquals(1, later.by(BEN).refused(sample("1", 5, 9)).size());
    later.on("Tue 6 Jan 2026 9:00").by(BEN).does(sample("1", 5, 9));
  }

  @Test
  void is_refused_with_a_message_if_the_population_is_empty() {
    assertEquals(
        List.of(
            "There are no cases to sample: you cannot see any cases referred from 1"
                + " January 2025 to 31 December 2025."),
        scrutinised.by(BEN).refused(sample("1", 5, 0)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1, 51})
  void has_one_to_fifty_cases(int size) {
    List<Reason> reasons = scrutinised.by(BEN).reasons(sample("1", size, 99));
    assertEquals("The sample size must be between 1 and 50 cases.", reasons.get(0).message());
    assertEquals(Optional.of("size"), reasons.get(0).field());
  }

  @Test
  void rejects_free_text_as_a_seed() {
    assertEquals(
        Optional.of("seed"), scrutinised.by(BEN).reasons(sample("Jo Smith", 5, 9)).get(0).field());
  }

  @Test
  void rejects_a_period_that_ends_before_it_begins() {
    SampleDrawn sampleDrawn =
        new SampleDrawn(
            "1", 5, Optional.empty(), LAST, FIRST, 0, SampleDraw.hash(List.of()), List.of());
    assertEquals(
        "The end date must be the same as or after the start date.",
        scrutinised.by(BEN).refused(sampleDrawn).get(0));
  }

  @Test
  void is_not_reported() {
    assertEquals(
        List.of("A sample cannot be recorded as a past event."),
        scrutinised
            .on("Tue 6 Jan 2026 9:00")
            .by(BEN)
            .on("Tue 6 Jan 2026 9:00")
            .reports("Mon 5 Jan 2026")
            .refused(sample("1", 5, 9)));
  }

  @Test
  void has_the_cases_that_its_seed_draws_and_no_others() {
    List<String> two = new SampleDraw("1", 2).of(List.of("A", "B"));
    scrutinised.by(BEN).does(of(two));
    List<String> errors = List.of("These cases do not match the seed.");
    assertEquals(errors, scrutinised.by(BEN).refused(of(List.of(two.get(1), two.get(0)))));
    assertEquals(errors, scrutinised.by(BEN).refused(of(List.of("A"))));
    assertEquals(errors, scrutinised.by(BEN).refused(of(List.of("A", "A"))));
    assertEquals(errors, scrutinised.by(BEN).refused(of(List.of("A", "B", "C"))));
  }

  @Test
  void cannot_be_withdrawn() {
    PeopleJournalScenario drawn = scrutinised.by(BEN).does(sample("1", 5, 9));
    assertEquals(
        1, drawn.by(ANN).refused(PeopleJournalScenario.withdrawn(drawn.last().sequence())).size());
  }
}
