package org.candour.engine.scrutiny;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.engine.CaseScenario;
import org.candour.engine.PeopleFixtures;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A sample of cases")
class SampleDrawTest {
  private static final String ONE = "NS-2026-0001";
  private static final String TWO = "NS-2026-0002";
  private static final String THREE = "NS-2026-0003";
  private static final String FOUR = "NS-2026-0004";
  private static final String FIVE = "NS-2026-0005";
  private static final List<String> FIVE_CASES = List.of(FOUR, ONE, FIVE, TWO, THREE);
  private static final String SEED = "48213377";

  /**
   * Expected values were computed independently with {@code printf '%s %s' SEED REFERENCE |
   * sha256sum}.
   */
  @ParameterizedTest
  @CsvSource({
    "48213377, NS-2026-0001, 71fd3c91768c44b313032a4f9bde231f73a19860e4b124144f3a3ec35a002071",
    "48213377, NS-2026-0003, 44896fd7f9ab62c3b834c4b4389987549f99a6ec28e7a2b39b97d64a48a2f5e9",
    "48213377, NS-2026-0004, d6a44a59e7b633bf4d187edc511d7ce4528c98dfdff78e1c0fffc73f09476553",
    "audit-2026, NS-2026-0001, 05cbb8f9ae6410946c11e103181008c4d862e269186570f0acdea04087c9e10a"
  })
  void gives_each_case_an_independently_reproducible_number(
      String seed, String reference, String number) {
    assertEquals(number, new SampleDraw(seed, 1).number(reference));
  }

  @Test
  void is_the_cases_with_the_lowest_numbers() {
    assertEquals(List.of(THREE, ONE, TWO), new SampleDraw(SEED, 3).of(FIVE_CASES));
    assertEquals(List.of(ONE, THREE, FOUR), new SampleDraw("audit-2026", 3).of(FIVE_CASES));
  }

  /** The expected value is {@code printf '%s\n' REFERENCES | LC_ALL=C sort | sha256sum}. */
  @Test
  void identifies_its_population_by_a_hash() {
    assertEquals(
        "52aa787ded2018e794a311159cd34806450f2cd55fcd3495461a91442bf14f34",
        SampleDraw.hash(FIVE_CASES));
    assertNotEquals(SampleDraw.hash(FIVE_CASES), SampleDraw.hash(FIVE_CASES.subList(0, 4)));
    assertEquals(
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
        SampleDraw.hash(List.of()));
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6, 50})
  void is_the_whole_population_if_that_is_small_enough(int size) {
    assertEquals(List.of(THREE, ONE, TWO, FIVE, FOUR), new SampleDraw(SEED, size).of(FIVE_CASES));
  }

  @Test
  void is_empty_for_an_empty_population() {
    assertEquals(List.of(), new SampleDraw(SEED, 7).of(List.of()));
  }

  private static List<String> cases(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> String.format(Locale.ROOT, "NS-2026-%04d", i))
        .toList();
  }

  @Test
  void is_independent_of_order_and_duplicates() {
    List<String> first = new SampleDraw(SEED, 9).of(cases(60));
    Random chance = new Random(20_260_114);
    for (int time = 0; time < 10; time++) {
      List<String> mixed = new ArrayList<>(cases(60));
      mixed.addAll(cases(20));
      Collections.shuffle(mixed, chance);
      assertEquals(first, new SampleDraw(SEED, 9).of(mixed));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1", "48213377", "Audit-2026-Q1", "a-seed-of-just-forty-letters-and-no-more-1"})
  void takes_letters_digits_and_hyphens_for_a_seed(String seed) {
    assertEquals(seed.length() <= 40, SampleDraw.isSeed(seed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "two words", "naïve", "a\nb", "a_b", "1.5"})
  void rejects_any_other_seed(String seed) {
    assertFalse(SampleDraw.isSeed(seed));
  }

  /** The fictional case was referred on 2 March 2026 for a rapid review. */
  @Nested
  @DisplayName("is drawn from a case")
  class Is_drawn_from {
    private final CaseScenario story = CaseScenario.referred();

    private static SamplingFrame frame(String from, String to, String... concept) {
      return new SamplingFrame(
          LocalDate.parse(from), LocalDate.parse(to), Stream.of(concept).findFirst());
    }

    private boolean includes(SamplingFrame frame, CaseScenario caseScenario) {
      return frame.includes(
          caseScenario.caseFile(), PeopleFixtures.SCRUTINEER, caseScenario.now().instant());
    }

    @Test
    void referred_on_the_first_day_or_the_last() {
      assertTrue(includes(frame("2026-03-02", "2026-03-02"), story));
      assertTrue(includes(frame("2026-01-01", "2026-03-02"), story));
      assertFalse(includes(frame("2026-03-03", "2026-12-31"), story));
      assertFalse(includes(frame("2025-01-01", "2026-03-01"), story));
    }

    @Test
    void with_a_review_of_the_kind() {
      String concept =
          new ReviewFiguresCalculator(story.caseFile(), story.now().instant())
              .all()
              .get(0)
              .concept();
      assertTrue(includes(frame("2026-01-01", "2026-12-31", concept), story));
      assertFalse(includes(frame("2026-01-01", "2026-12-31", "another kind"), story));
    }

    @Test
    void unless_the_user_drawing_has_a_conflict_of_interest_in_it() {
      CaseScenario closed =
          story
              .on("Tue 3 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(
                  new AccessEvent.ConflictDeclared(
                      PeopleFixtures.SCRUTINEER, Map.of("reason", new Value.Text("A cousin."))));
      SamplingFrame year = frame("2026-01-01", "2026-12-31");
      assertFalse(includes(year, closed));
      assertTrue(
          year.includes(closed.caseFile(), PeopleFixtures.DIRECTOR, closed.now().instant()),
          "for them alone");
      assertTrue(
          year.includes(closed.caseFile(), PeopleFixtures.SCRUTINEER, story.now().instant()),
          "as it was known before");
    }

    @Test
    void that_was_known_then() {
      SamplingFrame year = frame("2026-01-01", "2026-12-31");
      assertFalse(
          year.includes(
              story.caseFile(),
              PeopleFixtures.SCRUTINEER,
              story.now().instant().minusSeconds(86_400)));
    }
  }
}
