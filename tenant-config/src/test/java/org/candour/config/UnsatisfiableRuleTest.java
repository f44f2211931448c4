package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Covers validation only. The examples in the fictional framework test what these rules do. */
@DisplayName("A rule that is unsatisfiable or unenforced is reported when it is written")
class UnsatisfiableRuleTest {
  private static final String BEGIN = "who: manager, after: [{ meet: review }]";

  @Nested
  @DisplayName("A step after either of two others")
  class AfterOneOf {
    @Test
    void begins_with_the_first_that_is_done() {
      SmallFramework either =
          SmallFramework.with(BEGIN, "who: manager, after one of: [notify, { meet: review }]")
              .without(", within: 2 weeks, of: meet");
      either.assertExamplePasses(
          "given: [{ at: 2026-06-01, refer: appraisal }]",
          "when: { at: 2026-06-02, by: council, do: notify }",
          "then: { steps: { begin: open, meet: open } }");
      either.assertExamplePasses(
          "when: { at: 2026-06-01, refer: appraisal }", "then: { steps: { begin: waits } }");
    }

    @Test
    void no_longer_applies_when_none_of_them_can_be_done() {
      SmallFramework.with(BEGIN, "who: manager, after one of: [{ meet: review }, { agree: no }]")
          .assertExamplePasses(
              "given: [{ at: 2026-06-01, refer: appraisal }, { at: 2026-06-15, reach: agree,"
                  + " taking: { meet: none } }]",
              "when: { at: 2026-06-16, endorse: agree, outcome: yes }",
              "then: { steps: { begin: not asked } }");
    }

    @Test
    void cannot_come_after_steps_that_all_come_after_it() {
      assertEquals(
          Kind.UNREACHABLE,
          SmallFramework.with(
                  "who: local-authority\n", "who: local-authority\n        after one of: [begin]\n")
              .errors()
              .get(0)
              .kind());
    }
  }

  @Nested
  @DisplayName("The outcome of a step")
  class StepOutcome {
    @Test
    void must_name_an_existing_step_and_outcome() {
      FrameworkError error =
          SmallFramework.with(BEGIN, BEGIN + ", when: { step: meet, came to: reviewed }")
              .onlyErrorAt("reviewed }");
      assertEquals("Did you mean “review”?", error.suggestedFix());
    }

    @Test
    void is_a_condition_for_steps_only_and_not_for_seats() {
      assertEquals(
          Kind.DANGLING,
          SmallFramework.with("agency: force }", "agency: force, when: { step: meet } }")
              .onlyErrorKind());
    }

    @Test
    void must_be_known_before_the_step_that_depends_on_it() {
      assertEquals(
          Kind.UNREACHABLE,
          SmallFramework.with(
                  "who: local-authority\n", "who: local-authority\n        when: { step: meet }\n")
              .onlyErrorKind());
    }
  }

  @Nested
  @DisplayName("Separation of duties")
  class Separation_of_duties {
    @Test
    void applies_to_bodies_as_well_as_people() {
      assertEquals(
          List.of(), SmallFramework.with(BEGIN, BEGIN + ", other person than: meet").errors());
    }

    @Test
    void must_refer_to_an_earlier_step() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with(
                  "who: local-authority\n",
                  "who: local-authority\n        other agency than: begin\n")
              .onlyErrorKind());
    }
  }

  @Nested
  @DisplayName("A day")
  class ADay {
    private static final String LIMIT = "within: 2 weeks, of: meet";

    @Test
    void of_the_week_must_remain_allowed() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with(
                  LIMIT, "not on: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday]")
              .onlyErrorKind());
      assertEquals(List.of(), SmallFramework.with(LIMIT, "not on: [Friday]").errors());
      assertEquals(Kind.NOT_ONE_OF, SmallFramework.with(LIMIT, "not on: [Fryday]").onlyErrorKind());
    }

    @Test
    void ends_at_a_time_only_where_days_are_counted() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with(LIMIT, "within: 24 hours, by time: noon, of: meet").onlyErrorKind());
      assertEquals(
          Kind.BAD_VALUE,
          SmallFramework.with(LIMIT, "within: 2 weeks, by time: 5pm, of: meet").onlyErrorKind());
    }

    @Test
    void of_one_year_only_must_be_a_valid_date() {
      assertEquals(
          Kind.NO_SUCH_DAY,
          SmallFramework.with(LIMIT, "not between: 30 February 2026 and 7 May 2026")
              .onlyErrorKind());
      assertEquals(
          Kind.EMPTY_WINDOW,
          SmallFramework.with(LIMIT, "not between: 7 May 2026 and 27 March 2026").onlyErrorKind());
    }
  }

  @Test
  void a_quorum_that_mixes_up_agencies_and_seats_names_the_other_key() {
    FrameworkError error =
        new SmallFramework(
                SmallFramework.with(
                        "police: the police,", "police: the police, expert: the experts,")
                    .text()
                    .replace(
                        "name: Police, agency: force", "name: Police, agency: force, is: expert")
                    .replace("each of: [local-authority, police]", "at least: 1\n      of: expert"))
            .errors()
            .get(0);
    assertEquals(Kind.QUORUM_OUT_OF_REACH, error.kind());
    assertTrue(error.message().contains("“of seats: expert”"), error.message());
  }

  @Test
  void a_quorum_of_more_agencies_than_there_are_seats_for_is_out_of_reach() {
    assertEquals(
        Kind.QUORUM_OUT_OF_REACH,
        SmallFramework.with(
                "each of: [local-authority, police]", "at least: 3\n      of: different agencies")
            .onlyErrorKind());
  }

  @Test
  void an_unenforced_rule_is_reported_with_its_location() {
    SmallFramework text =
        new SmallFramework(
            SmallFramework.SOUND
                + "rules: [{ rule: NS-Z-09, says: Nobody is late., cites: Handbook, level: refuse"
                + " }]\n");
    List<FrameworkError> warnings =
        text.read().warnings().stream().filter(d -> d.kind() == Kind.ONLY_TEXT).toList();
    assertEquals(1, warnings.size());
    assertEquals(
        text.text().lines().filter(line -> !line.isEmpty()).count(),
        warnings.get(0).location().line());
  }
}
