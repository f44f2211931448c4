package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these keys do. */
@DisplayName("What follows from an answer, and what is written in the wrong place")
class OutcomeEffectParserTest {
  private static final String NO = "no: { name: Does not, then: goes back }";
  private static final String YES = "yes: { name: Agrees, then: goes on }";
  private static final String BEGIN = "who: manager, after: [{ meet: review }]";

  @Nested
  @DisplayName("An endorser who decides otherwise")
  class Instead {
    @Test
    void names_an_option_of_that_decision() {
      assertEquals(
          List.of(),
          SmallFramework.with(YES, YES.replace("goes on", "goes on, decides instead: none"))
              .errors());
      assertEquals(
          Kind.DANGLING,
          SmallFramework.with(YES, YES.replace("goes on", "goes on, decides instead: nothing"))
              .onlyErrorKind());
    }

    @Test
    void does_not_send_it_back_as_well() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with(NO, NO.replace("goes back", "goes back, decides instead: none"))
              .onlyErrorKind());
    }

    @Test
    void does_not_do_so_by_silence() {
      SmallFramework silent =
          new SmallFramework(
              SmallFramework.with(YES, YES.replace("goes on", "goes on, decides instead: none"))
                  .text()
                  .replace("silence means: waits", "silence means: agrees"));
      assertEquals(Kind.NOT_TOGETHER, silent.onlyErrorKind());
    }
  }

  @Test
  void only_an_outcome_that_returns_a_decision_may_leave_part_of_it_valid() {
    assertEquals(
        List.of(),
        SmallFramework.with(NO, NO.replace("goes back", "goes back, the rest stands: yes"))
            .errors());
    assertEquals(
        Kind.NOT_TOGETHER,
        SmallFramework.with(YES, YES.replace("goes on", "goes on, the rest stands: yes"))
            .onlyErrorKind());
  }

  @Test
  void a_time_limit_on_the_referral_belongs_on_a_duty_that_the_referral_fulfils() {
    FrameworkError error =
        SmallFramework.with(
                "referral: { rule: NS-G-01,",
                "referral: { rule: NS-G-01, within: 5 days, of: aware,")
            .onlyErrorAt("within: 5 days");
    assertEquals(Kind.UNKNOWN_KEY, error.kind());
    assertTrue(error.suggestedFix().contains("“done by referral: yes”"), error.suggestedFix());
  }

  @Test
  void a_reason_is_owed_by_how_a_body_meets_only_where_one_does() {
    String reason = ", takes a reason: { rule: NS-G-01, held: online }";
    assertEquals(
        List.of(),
        SmallFramework.with(
                "who: case-panel\n",
                "who: case-panel\n        takes a reason: { rule: NS-G-01, held: online }\n")
            .errors());
    assertEquals(Kind.NOT_TOGETHER, SmallFramework.with(BEGIN, BEGIN + reason).onlyErrorKind());
    assertEquals(
        Kind.NOT_ONE_OF,
        SmallFramework.with(BEGIN, BEGIN + reason.replace("online", "by telephone"))
            .onlyErrorKind());
  }

  @Nested
  @DisplayName("Agencies that are asked because of what they answered")
  class Answered {
    private static final String ASKED =
        "asked: { duty: Asked, who: every agency, rule: NS-G-01, answers: { yes: So it is, no: It"
            + " is not } }\n"
            + "      begin: {";

    private static SmallFramework with(String person) {
      return new SmallFramework(
          SmallFramework.with("begin: {", ASKED)
              .text()
              .replace(BEGIN, person + ", after: [{ meet: review }]"));
    }

    @Test
    void answered_a_step_that_agencies_answer() {
      assertEquals(
          List.of(), with("who: every agency, only who answered: { asked: yes }").errors());
      assertEquals(
          Kind.DANGLING,
          with("who: every agency, only who answered: { asked: maybe }").onlyErrorKind());
      assertEquals(
          Kind.NOT_TOGETHER, with("who: every agency, only who answered: notify").onlyErrorKind());
    }

    @Test
    void are_asked_each_for_itself() {
      assertEquals(
          Kind.NOT_TOGETHER,
          with("who: manager, only who answered: { asked: yes }").onlyErrorKind());
    }
  }

  @Test
  void a_meeting_that_never_takes_the_case_is_one_in_the_calendar_of_its_body() {
    String other =
        "  other-panel: { name: Other Panel, rule: NS-A-01, seats: { council: { name: Council,"
            + " agency: council } }, chair: not set, quorum: not set, decides by: not set }\n"
            + "ladders:\n";
    String limit = "within: 2 weeks, of: next meeting of other-panel";
    SmallFramework never =
        new SmallFramework(
            SmallFramework.with("ladders:\n", other)
                .text()
                .replace("within: 2 weeks, of: meet", limit));
    FrameworkError error =
        never.onlyErrorKind() == Kind.ANCHOR_NEVER_GIVES ? never.errors().get(0) : null;
    assertTrue(
        error != null && error.message().contains("“next meeting in the calendar of other-panel”"),
        () -> never.errors().toString());
    assertEquals(
        List.of(),
        new SmallFramework(
                never.text().replace("next meeting of", "next meeting in the calendar of"))
            .errors());
  }

  @Test
  void there_is_one_entry_for_each_only_where_there_are_several() {
    String ask =
        ", asks: { notes: { name: Notes, repeats: { note: { name: Note, takes: text } }, one"
            + " for each: %s } }";
    assertEquals(
        Kind.NOT_TOGETHER,
        SmallFramework.with(BEGIN, BEGIN + ask.formatted("harmed")).onlyErrorKind());
    assertEquals(
        List.of(),
        new SmallFramework(
                SmallFramework.with(BEGIN, BEGIN + ask.formatted("people"))
                    .text()
                    .replace(
                        "  harmed: {",
                        "  people: { name: People, repeats: { name: { name: Name, takes: text } }"
                            + " }\n"
                            + "  harmed: {"))
            .errors());
  }
}
