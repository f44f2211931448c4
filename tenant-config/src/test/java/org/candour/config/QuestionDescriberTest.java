package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.form.Field;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can ask in a form")
class QuestionDescriberTest {
  private static final String HOUSEHOLD =
      "household: { name: Who lives there?, rule: NS-G-01, or none: Nobody, repeats: {"
          + " name: { name: Name, takes: short text },"
          + " kin: { name: Kin, one of: { parent: Parent, other: Other } },"
          + " since: { name: Since when, takes: date, may be left out: yes } } }";
  private static final String OPEN =
      "impact: { name: What was it like?, rule: NS-G-01, takes: text, more than yes or no: yes,"
          + " or none: No information }";

  private static SmallFramework asking(String ask) {
    return SmallFramework.with("tells: ministry", "tells: ministry\n        asks: { " + ask + " }");
  }

  private static void done(SmallFramework small, String answers, String then) {
    small.assertExamplePasses(
        "given: [{ at: 2026-06-01, by: council, refer: appraisal }]",
        "when: { at: 2026-06-02, do: notify, " + answers + " }",
        "then: { " + then + " }");
  }

  private static Kind errorKind(String ask) {
    return asking(ask).onlyErrorKind();
  }

  @Test
  void a_prefill_must_suit_the_kind_of_answer() {
    assertThat(errorKind("who: { name: Who?, takes: date, prefill: decision makers }"))
        .isEqualTo(Kind.NOT_TOGETHER);
  }

  @Nested
  class With_an_alternative {
    private static final String EITHER =
        "account: { name: What happened?, takes: text, rule: NS-G-01, unless answered: attached },"
            + " attached: { name: Is it attached?, takes: yes or no, personal: no, must be: yes,"
            + " rule: NS-G-01, unless answered: account }";

    @Test
    void takes_either_answer_alone() {
      done(asking(EITHER), "answers: { account: A visit }", "steps: { notify: met }");
      done(asking(EITHER), "answers: { attached: yes }", "steps: { notify: met }");
    }

    @Test
    void refuses_a_form_with_neither() {
      done(asking(EITHER), "without: [account, attached]", "refused: NS-G-01");
    }

    @Test
    void still_checks_an_answer_that_was_not_needed() {
      done(asking(EITHER), "answers: { account: A visit, attached: no }", "refused: NS-G-01");
    }

    @Test
    void must_name_another_question_of_the_form() {
      String question = "account: { name: What happened?, takes: text, unless answered: %s }";
      assertThat(errorKind(question.formatted("missing"))).isEqualTo(Kind.DANGLING);
      assertThat(errorKind(question.formatted("account"))).isEqualTo(Kind.DANGLING);
    }
  }

  @Nested
  class A_repeating_group {

    @Test
    void takes_an_explicit_none_and_refuses_silence() {
      done(asking(HOUSEHOLD), "answers: { household: none }", "steps: { notify: met }");
      done(
          asking(HOUSEHOLD),
          "without: household",
          "refused: NS-G-01, says: \"Enter an answer, or select “Nobody”.\"");
    }
  }

  @Nested
  class A_chronology {
    private static final String ASKS =
        "chronology: { name: What was done?, rule: NS-G-01, takes: chronology, columns: { source:"
            + " Record, child-seen: Was the child seen? } }";

    private static SmallFramework by(String person, String ask) {
      return SmallFramework.with(
          "who: local-authority", "who: " + person + "\n        asks: { " + ask + " }");
    }

    private static Field read(String ask) {
      return by("every agency", ask)
          .read()
          .framework()
          .orElseThrow()
          .reviews()
          .get("appraisal")
          .step("notify")
          .orElseThrow()
          .questions()
          .get(0)
          .field();
    }

    private static List<String> columns(Field field) {
      return field.parts().stream().map(part -> part.field().label()).toList();
    }

    @Test
    void has_the_columns_of_the_policy_and_always_a_date_and_what_happened() {
      assertEquals(
          List.of("Date", "What happened", "Record", "Was the child seen?"), columns(read(ASKS)));
      assertEquals(
          List.of("Date", "Time", "Source", "What happened", "What it means, or what was done"),
          columns(read("chronology: { name: What was done?, takes: chronology }")));
    }

    @Test
    void is_asked_of_agencies_alone() {
      assertEquals(Kind.NOT_TOGETHER, by("local-authority", ASKS).onlyErrorKind());
      assertEquals(
          Kind.NOT_TOGETHER, errorKind("a: { name: A, takes: text, columns: { day: Date } }"));
      assertEquals(
          Kind.NOT_ONE_OF,
          errorKind("a: { name: A, repeats: { b: { name: B, takes: chronology } } }"));
    }
  }

  @Nested
  class An_open_question {
    @Test
    void refuses_a_bare_yes_or_no() {
      done(
          asking(OPEN),
          "answers: { impact: \"Yes.\" }",
          "refused: input, says: more than yes or no");
      done(asking(OPEN), "answers: { impact: She was alone. }", "steps: { notify: met }");
    }
  }

  @Nested
  class Is_invalid {
    @Test
    void when_a_group_is_empty_or_nested() {
      assertEquals(Kind.NO_PARTS, errorKind("a: { name: A, repeats: {} }"));
      assertEquals(
          Set.of(Kind.MISSING, Kind.UNKNOWN_KEY),
          asking(
                  "a: { name: A, repeats: { b: { name: B, repeats: { c: { name: C, takes: text } }"
                      + " } } }")
              .errors()
              .stream()
              .map(FrameworkError::kind)
              .collect(Collectors.toSet()));
    }

    @Test
    void when_only_text_could_be_more_than_yes_or_no() {
      assertEquals(
          Kind.NOT_TOGETHER, errorKind("a: { name: A, takes: date, more than yes or no: yes }"));
    }

    @Test
    void when_none_is_an_answer_to_a_yes_or_no() {
      assertEquals(Kind.NOT_TOGETHER, errorKind("a: { name: A, takes: yes or no, or none: None }"));
    }
  }
}
