package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these keys do. */
@DisplayName("What follows from an answer, and what is written in the wrong place")
class WhatFollowsTest {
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
          Small.with(YES, YES.replace("goes on", "goes on, decides instead: none")).defects());
      assertEquals(
          Kind.DANGLING,
          Small.with(YES, YES.replace("goes on", "goes on, decides instead: nothing"))
              .onlyDefect());
    }

    @Test
    void does_not_send_it_back_as_well() {
      assertEquals(
          Kind.NOT_TOGETHER,
          Small.with(NO, NO.replace("goes back", "goes back, decides instead: none")).onlyDefect());
    }

    @Test
    void does_not_do_so_by_silence() {
      Small silent =
          new Small(
              Small.with(YES, YES.replace("goes on", "goes on, decides instead: none"))
                  .text()
                  .replace("silence means: waits", "silence means: agrees"));
      assertEquals(Kind.NOT_TOGETHER, silent.onlyDefect());
    }
  }

  @Test
  void only_what_goes_back_leaves_a_rest_that_stands() {
    assertEquals(
        List.of(),
        Small.with(NO, NO.replace("goes back", "goes back, the rest stands: yes")).defects());
    assertEquals(
        Kind.NOT_TOGETHER,
        Small.with(YES, YES.replace("goes on", "goes on, the rest stands: yes")).onlyDefect());
  }

  @Test
  void a_time_limit_on_the_referral_stands_at_a_duty_that_it_does() {
    Defect defect =
        Small.with(
                "referral: { rule: NS-G-01,",
                "referral: { rule: NS-G-01, within: 5 days, of: aware,")
            .onlyDefectAt("within: 5 days");
    assertEquals(Kind.UNKNOWN_KEY, defect.kind());
    assertTrue(defect.mend().contains("“done by referral: yes”"), defect.mend());
  }

  @Test
  void a_reason_is_owed_by_how_a_body_meets_only_where_one_does() {
    String reason = ", takes a reason: { rule: NS-G-01, held: online }";
    assertEquals(
        List.of(),
        Small.with(
                "who: case-panel\n",
                "who: case-panel\n        takes a reason: { rule: NS-G-01, held: online }\n")
            .defects());
    assertEquals(Kind.NOT_TOGETHER, Small.with(BEGIN, BEGIN + reason).onlyDefect());
    assertEquals(
        Kind.NOT_ONE_OF,
        Small.with(BEGIN, BEGIN + reason.replace("online", "by telephone")).onlyDefect());
  }

  @Nested
  @DisplayName("Agencies that are asked because of what they answered")
  class Answered {
    private static final String ASKED =
        "asked: { duty: Asked, who: every agency, rule: NS-G-01, answers: { yes: So it is, no: It"
            + " is not } }\n"
            + "      begin: {";

    private static Small with(String who) {
      return new Small(
          Small.with("begin: {", ASKED).text().replace(BEGIN, who + ", after: [{ meet: review }]"));
    }

    @Test
    void answered_a_step_that_agencies_answer() {
      assertEquals(
          List.of(), with("who: every agency, only who answered: { asked: yes }").defects());
      assertEquals(
          Kind.DANGLING,
          with("who: every agency, only who answered: { asked: maybe }").onlyDefect());
      assertEquals(
          Kind.NOT_TOGETHER, with("who: every agency, only who answered: notify").onlyDefect());
    }

    @Test
    void are_asked_each_for_itself() {
      assertEquals(
          Kind.NOT_TOGETHER, with("who: manager, only who answered: { asked: yes }").onlyDefect());
    }
  }

  @Test
  void a_meeting_that_never_takes_the_case_is_one_in_the_calendar_of_its_body() {
    String other =
        "  other-panel: { name: Other Panel, rule: NS-A-01, seats: { council: { name: Council,"
            + " agency: council } }, chair: not set, quorum: not set, decides by: not set }\n"
            + "ladders:\n";
    String limit = "within: 2 weeks, of: next meeting of other-panel";
    Small never =
        new Small(
            Small.with("ladders:\n", other).text().replace("within: 2 weeks, of: meet", limit));
    Defect defect = never.onlyDefect() == Kind.ANCHOR_NEVER_GIVES ? never.defects().get(0) : null;
    assertTrue(
        defect != null && defect.says().contains("“next meeting in the calendar of other-panel”"),
        () -> never.defects().toString());
    assertEquals(
        List.of(),
        new Small(never.text().replace("next meeting of", "next meeting in the calendar of"))
            .defects());
  }

  @Test
  void there_is_one_entry_for_each_only_where_there_are_several() {
    String ask =
        ", asks: { notes: { name: Notes, repeats: { note: { name: Note, takes: text } }, one"
            + " for each: %s } }";
    assertEquals(
        Kind.NOT_TOGETHER, Small.with(BEGIN, BEGIN + ask.formatted("harmed")).onlyDefect());
    assertEquals(
        List.of(),
        new Small(
                Small.with(BEGIN, BEGIN + ask.formatted("people"))
                    .text()
                    .replace(
                        "  harmed: {",
                        "  people: { name: People, repeats: { name: { name: Name, takes: text } }"
                            + " }\n"
                            + "  harmed: {"))
            .defects());
  }
}
