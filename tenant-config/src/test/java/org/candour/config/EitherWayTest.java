package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these rules do. */
@DisplayName("A rule that is unsatisfiable or unenforced is reported when it is written")
class EitherWayTest {
  private static final String BEGIN = "who: manager, after: [{ meet: review }]";

  @Nested
  @DisplayName("A step after either of two others")
  class AfterOneOf {
    @Test
    void begins_with_the_first_that_is_done() {
      Small either =
          Small.with(BEGIN, "who: manager, after one of: [notify, { meet: review }]")
              .without(", within: 2 weeks, of: meet");
      either.plays(
          "given: [{ at: 2026-06-01, refer: appraisal }]",
          "when: { at: 2026-06-02, by: council, do: notify }",
          "then: { steps: { begin: open, meet: open } }");
      either.plays(
          "when: { at: 2026-06-01, refer: appraisal }", "then: { steps: { begin: waits } }");
    }

    @Test
    void falls_away_when_none_of_them_can_be_any_more() {
      Small.with(BEGIN, "who: manager, after one of: [{ meet: review }, { agree: no }]")
          .plays(
              "given: [{ at: 2026-06-01, refer: appraisal }, { at: 2026-06-15, reach: agree,"
                  + " taking: { meet: none } }]",
              "when: { at: 2026-06-16, endorse: agree, outcome: yes }",
              "then: { steps: { begin: not asked } }");
    }

    @Test
    void cannot_come_after_steps_that_all_come_after_it() {
      assertEquals(
          Kind.UNREACHABLE,
          Small.with(
                  "who: local-authority\n", "who: local-authority\n        after one of: [begin]\n")
              .defects()
              .get(0)
              .kind());
    }
  }

  @Nested
  @DisplayName("The outcome of a step")
  class CameTo {
    @Test
    void names_a_step_and_an_outcome_that_there_are() {
      Defect defect =
          Small.with(BEGIN, BEGIN + ", when: { step: meet, came to: reviewed }")
              .onlyDefectAt("reviewed }");
      assertEquals("Did you mean “review”?", defect.mend());
    }

    @Test
    void is_asked_of_steps_alone_and_not_of_seats() {
      assertEquals(
          Kind.DANGLING,
          Small.with("agency: force }", "agency: force, when: { step: meet } }").onlyDefect());
    }

    @Test
    void is_known_before_the_step_that_turns_on_it() {
      assertEquals(
          Kind.UNREACHABLE,
          Small.with(
                  "who: local-authority\n", "who: local-authority\n        when: { step: meet }\n")
              .onlyDefect());
    }
  }

  @Nested
  @DisplayName("Separation of duties")
  class SomebodyElse {
    @Test
    void is_wanted_of_people_and_not_of_bodies() {
      assertEquals(
          Kind.NOT_TOGETHER, Small.with(BEGIN, BEGIN + ", other person than: meet").onlyDefect());
    }

    @Test
    void is_wanted_of_whoever_came_before() {
      assertEquals(
          Kind.NOT_TOGETHER,
          Small.with(
                  "who: local-authority\n",
                  "who: local-authority\n        other agency than: begin\n")
              .onlyDefect());
    }
  }

  @Nested
  @DisplayName("A day")
  class ADay {
    private static final String LIMIT = "within: 2 weeks, of: meet";

    @Test
    void of_the_week_is_left_for_it() {
      assertEquals(
          Kind.NOT_TOGETHER,
          Small.with(
                  LIMIT, "not on: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday]")
              .onlyDefect());
      assertEquals(List.of(), Small.with(LIMIT, "not on: [Friday]").defects());
      assertEquals(Kind.NOT_ONE_OF, Small.with(LIMIT, "not on: [Fryday]").onlyDefect());
    }

    @Test
    void ends_at_a_time_only_where_days_are_counted() {
      assertEquals(
          Kind.NOT_TOGETHER,
          Small.with(LIMIT, "within: 24 hours, by time: noon, of: meet").onlyDefect());
      assertEquals(
          Kind.BAD_VALUE,
          Small.with(LIMIT, "within: 2 weeks, by time: 5pm, of: meet").onlyDefect());
    }

    @Test
    void of_one_year_only_is_a_day_that_there_is() {
      assertEquals(
          Kind.NO_SUCH_DAY,
          Small.with(LIMIT, "not between: 30 February 2026 and 7 May 2026").onlyDefect());
      assertEquals(
          Kind.EMPTY_WINDOW,
          Small.with(LIMIT, "not between: 7 May 2026 and 27 March 2026").onlyDefect());
    }
  }

  @Test
  void a_quorum_that_mixes_up_agencies_and_seats_names_the_other_key() {
    Defect defect =
        new Small(
                Small.with("police: the police,", "police: the police, expert: the experts,")
                    .text()
                    .replace(
                        "name: Police, agency: force", "name: Police, agency: force, is: expert")
                    .replace("each of: [local-authority, police]", "at least: 1\n      of: expert"))
            .defects()
            .get(0);
    assertEquals(Kind.QUORUM_OUT_OF_REACH, defect.kind());
    assertTrue(defect.says().contains("“of seats: expert”"), defect.says());
  }

  @Test
  void a_quorum_of_more_agencies_than_there_are_seats_for_is_out_of_reach() {
    assertEquals(
        Kind.QUORUM_OUT_OF_REACH,
        Small.with(
                "each of: [local-authority, police]", "at least: 3\n      of: different agencies")
            .onlyDefect());
  }

  @Test
  void a_rule_that_is_only_text_is_told_where_it_stands() {
    Small text =
        new Small(
            Small.SOUND
                + "rules: [{ rule: NS-Z-09, says: Nobody is late., cites: Handbook, level: refuse"
                + " }]\n");
    List<Defect> warnings =
        text.read().warnings().stream().filter(d -> d.kind() == Kind.ONLY_TEXT).toList();
    assertEquals(1, warnings.size());
    assertEquals(
        text.text().lines().filter(line -> !line.isEmpty()).count(),
        warnings.get(0).place().line());
  }
}
