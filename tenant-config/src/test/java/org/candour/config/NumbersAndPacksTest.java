package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can say about numbers and about packs")
class NumbersAndPacksTest {
  private static final String FACTS =
      """
        cost: { name: What it costs, takes: number, personal: no }
        budget: { name: The budget, takes: number, personal: no }
      """;

  /** Returns the small framework with a step that applies under this condition. */
  private static SmallFramework escalating(String when) {
    SmallFramework asked =
        new SmallFramework(
            SmallFramework.SOUND.replace(
                "facts: [harmed, aware, place]", "facts: [harmed, aware, place, cost, budget]"));
    return new SmallFramework(
        asked.text().replace("bodies:\n", FACTS + "bodies:\n")
            + "      escalate: { duty: Escalated, who: manager, rule: NS-G-01, when: "
            + when
            + " }\n");
  }

  private static SmallFramework packed(String pack) {
    return SmallFramework.with("tells: ministry", "tells: ministry\n        must contain: " + pack);
  }

  private static void assertExamplePasses(
      SmallFramework small, String facts, String when, String then) {
    small.assertExamplePasses(
        "facts: { harmed: yes, aware: 2026-05-29, place: here" + facts + " }",
        "given: [{ at: 2026-06-01, by: council, refer: appraisal }]",
        "when: { at: 2026-06-02, " + when + " }",
        "then: { " + then + " }");
  }

  private static void assertStepState(String when, String facts, String state) {
    assertExamplePasses(
        escalating(when), facts, "facts: { harmed: yes }", "steps: { escalate: " + state + " }");
  }

  @Nested
  class A_number {
    @Test
    void over_a_threshold_asks_for_a_step_and_one_on_it_does_not() {
      assertStepState("{ fact: cost, more than: 10000 }", ", cost: 10001", "open");
      assertStepState("{ fact: cost, more than: 10000 }", ", cost: 10000", "not asked");
    }

    @Test
    void may_be_compared_with_that_of_another_fact_such_as_the_budget_of_the_review() {
      assertStepState("{ fact: cost, more than: budget }", ", cost: 900, budget: 800", "open");
      assertStepState("{ fact: cost, more than: budget }", ", cost: 800, budget: 800", "not asked");
    }

    @Test
    void may_be_tested_with_at_least_or_less_than() {
      assertStepState("{ fact: cost, at least: 10 }", ", cost: 10", "open");
      assertStepState("{ fact: cost, at least: 10 }", ", cost: 9", "not asked");
      assertStepState("{ fact: cost, less than: 10 }", ", cost: 9", "open");
      assertStepState("{ fact: cost, less than: 10 }", ", cost: 10", "not asked");
    }

    @Test
    void that_is_unknown_decides_nothing() {
      assertStepState("{ fact: cost, more than: 10000 }", "", "waits");
      assertStepState(
          "{ fact: cost, more than: budget }", ", cost: 900, budget: not known", "waits");
    }

    @Test
    void is_described_in_plain_english() {
      SmallFramework small = escalating("{ fact: cost, more than: budget }");
      assertEquals(
          "What it costs: more than The budget",
          small
              .read()
              .framework()
              .orElseThrow()
              .reviews()
              .get("appraisal")
              .step("escalate")
              .orElseThrow()
              .guard()
              .onlyWhen()
              .orElseThrow()
              .evaluate(org.candour.domain.criteria.Facts.none())
              .says());
    }

    @Test
    void is_an_error_if_the_fact_is_unknown_or_not_numeric() {
      assertEquals(
          List.of(Kind.NOT_TOGETHER),
          escalating("{ fact: place, more than: 10 }").errors().stream()
              .map(FrameworkError::kind)
              .toList());
      assertEquals(
          List.of(Kind.DANGLING),
          escalating("{ fact: cost, more than: bugdet }").errors().stream()
              .map(FrameworkError::kind)
              .toList());
    }
  }

  @Nested
  class A_pack {
    private static final String THREE =
        "{ form: The referral form, notice: The council's notice,"
            + " clause: { name: The clause on keeping records secure, when: { fact: harmed } } }";

    @Test
    void is_sent_once_all_required_contents_are_confirmed() {
      assertExamplePasses(packed(THREE), "", "do: notify", "steps: { notify: met }");
    }

    @Test
    void is_refused_when_a_required_item_is_missing_or_unconfirmed() {
      assertExamplePasses(
          packed(THREE), "", "do: notify, answers: { notice: no }", "refused: NS-G-01");
      assertExamplePasses(
          packed(THREE),
          "",
          "do: notify, without: clause",
          "refused: NS-G-01, says: The clause on keeping records secure");
    }

    @Test
    void need_not_contain_what_is_for_other_cases() {
      assertExamplePasses(
          packed("{ clause: { name: The clause, when: { fact: place, is: away } } }"),
          "",
          "do: notify, without: clause",
          "steps: { notify: met }");
    }

    @Test
    void is_an_error_when_a_question_has_the_same_id() {
      SmallFramework twice =
          SmallFramework.with(
              "tells: ministry",
              "tells: ministry\n        asks: { form: { name: Form?, takes: yes or no } }"
                  + "\n        must contain: { form: The form }");
      assertTrue(
          twice.errors().stream().anyMatch(d -> d.kind() == Kind.NAME_TWICE),
          twice.errors()::toString);
    }
  }
}
