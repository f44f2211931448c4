package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.config.error.FrameworkError;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("How limits are counted and extended")
class CountingRulesTest {
  private static final String REFER = "{ at: 2026-06-01, by: council, refer: appraisal }";
  private static final String BEGIN_LIMIT = "within: 2 weeks, of: meet }";
  private static final String OWN_RULE =
      "rule: NS-H-01, says: In time., cites: Handbook, level: refuse";

  /** Gives the last step these limits, of which the first has its own rule. */
  private static SmallFramework withLimits(String first, String others) {
    return SmallFramework.with(
        BEGIN_LIMIT, "limits: [{ " + OWN_RULE + ", " + first + " }" + others + "] }");
  }

  private static SmallFramework withDuty(String limit) {
    return new SmallFramework(
        SmallFramework.SOUND
            + "occasions: { course: { name: A course ended } }\n"
            + "duties: { survey: { duty: Surveyed, who: manager, rule: NS-G-01, after: course, "
            + limit
            + " } }\n");
  }

  @Test
  void a_limit_that_would_end_on_a_barred_day_ends_on_the_last_allowed_day() {
    withLimits("within: 4 days, of: referral", ", { not on: [Thursday, Friday] }")
        .assertExamplePasses(
            "given: [" + REFER + "]",
            "when: { at: 2026-06-04 }",
            "then: { due: { NS-H-01: 2026-06-03 }, overdue: NS-H-01, says: last day on which }");
  }

  @Test
  void a_limit_stays_if_every_day_of_it_is_barred() {
    withLimits("within: 4 days, of: referral", ", { not between: 1 May and 1 July }")
        .assertExamplePasses("when: " + REFER, "then: { due: { NS-H-01: 2026-06-05 } }");
  }

  @Test
  void extensions_in_a_fixed_order_share_the_last_ceiling() {
    SmallFramework framework =
        withLimits(
            "within: 2 weeks, of: referral, extension: [{ by: manager, times: once, rule: NS-H-01"
                + " }, { by: director, up to: 2 weeks, rule: NS-H-01 }]",
            "");
    String given = "given: [" + REFER + "]";
    String extend = "when: { extend: begin, limit: NS-H-01, ";

    framework.assertExamplePasses(given, extend + "by: manager, until: 2026-06-29 }");
    framework.assertExamplePasses(
        given,
        extend + "by: manager, until: 2026-06-30 }",
        "then: { refused: NS-H-01, says: cannot be extended that far }");
    framework.assertExamplePasses(
        given, extend + "by: director, until: 2026-06-22 }", "then: { refused: NS-H-01 }");
  }

  @Test
  void an_example_can_close_the_office() {
    String when = "when: { at: 2026-06-01, office closed: [2026-06-02], refer: appraisal }";

    withLimits("within: 3 working days, of: referral", "")
        .assertExamplePasses(when, "then: { due: { NS-H-01: 2026-06-05 } }");
    withLimits("within: 3 working days, closed office days count: yes, of: referral", "")
        .assertExamplePasses(when, "then: { due: { NS-H-01: 2026-06-04 } }");
  }

  @Test
  void a_duty_outside_a_review_can_include_the_day_and_count_closed_days() {
    String when = "when: { at: 2026-06-01, office closed: [2026-06-02], occasion: course }";

    withDuty("within: 3 days, including the day: yes")
        .assertExamplePasses(when, "then: { duties: { survey: by 2026-06-03 } }");
    withDuty("within: 3 working days, closed office days count: yes")
        .assertExamplePasses(when, "then: { duties: { survey: by 2026-06-04 } }");
  }

  @Test
  void every_kind_of_due_date_says_when_it_is_not_a_working_day() {
    String then = "then: { says: \"6 June 2026 is not a working day: Saturday\" }";

    withLimits("within: 5 days, of: referral", "").assertExamplePasses("when: " + REFER, then);
    withDuty("within: 5 days")
        .assertExamplePasses("when: { at: 2026-06-01, occasion: course }", then);
    withLimits("set by case: As agreed., day set by: manager", "")
        .assertExamplePasses(
            "given: [" + REFER + "]",
            "when: { extend: begin, limit: NS-H-01, until: 2026-06-06 }",
            then);
  }

  @Test
  void an_example_sees_that_the_referral_met_a_limit_late() {
    SmallFramework framework =
        SmallFramework.with("tells: ministry", "tells: ministry\n        done by referral: yes");

    framework.assertExamplePasses("when: " + REFER, "then: { met late: none }");
    framework.assertExamplePasses(
        "when: { at: 2026-06-08, refer: appraisal }", "then: { met late: NS-G-01 }");
  }

  @Test
  void a_meeting_date_is_compared_with_the_clocks_that_do_not_move_with_it() {
    SmallFramework framework =
        withLimits(
            "earliest of: [{ within: 2 working days, of: meet }, { within: 15 days, of: referral"
                + " }]",
            "");
    String given = "given: [" + REFER + "]";

    framework.assertExamplePasses(
        given, "when: { plan: meet, for: 2026-06-15 }", "then: { marked: { note: none } }");
    framework.assertExamplePasses(
        given, "when: { plan: meet, for: 2026-06-16 }", "then: { marked: { note: NS-H-01 } }");
  }

  @Test
  void a_new_meeting_date_is_compared_with_a_fixed_clock_that_does_not_govern_yet() {
    SmallFramework framework =
        withLimits(
            "earliest of: [{ within: 2 working days, of: planned meet }, { within: 15 days, of:"
                + " referral }]",
            "");
    String given = "given: [" + REFER + ", { plan: meet, for: 2026-06-10 }]";

    framework.assertExamplePasses(given, "then: { due: { NS-H-01: 2026-06-12 } }");
    framework.assertExamplePasses(
        given, "when: { plan: meet, for: 2026-06-15 }", "then: { marked: { note: none } }");
    framework.assertExamplePasses(
        given, "when: { plan: meet, for: 2026-06-16 }", "then: { marked: { note: NS-H-01 } }");
  }

  @Test
  void an_escalation_stage_can_include_the_day() {
    String stage = "rungs: [{ who: director }]";
    String timed = "rungs: [{ who: director, within: 3 days, " + OWN_RULE;
    String given = "given: [" + REFER + ", { do: notify }, { at: 2026-06-15, disagree: meet }]";

    SmallFramework.with(stage, timed + " }]")
        .assertExamplePasses(given, "then: { due: { NS-H-01: 2026-06-18 } }");
    SmallFramework.with(stage, timed + ", including the day: yes }]")
        .assertExamplePasses(given, "then: { due: { NS-H-01: 2026-06-17 } }");
  }

  @Test
  void a_duty_outside_a_review_cannot_count_closed_days_in_calendar_days() {
    assertThat(withDuty("within: 3 days, closed office days count: yes").errors())
        .extracting(FrameworkError::kind)
        .containsExactly(FrameworkError.Kind.NOT_TOGETHER);
  }
}
