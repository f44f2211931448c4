package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Who takes part in a decision, and what stands afterwards")
class WhoDecidesTest {
  private static final String REFERRED =
      "{ at: 2026-06-01, by: council, refer: appraisal }, { do: notify }";
  private static final String DECIDE =
      "decide: meet, option: review, present: [director, case-panel/police]";
  private static final String DECIDED = REFERRED + ", { at: 2026-06-10, " + DECIDE + " }";
  private static final String LAST_STEP = "      begin: {";

  private static SmallFramework withAppeals(String key) {
    return SmallFramework.with(
            "ladders:",
            """
              appeals:
                name: Appeals Panel
                rule: NS-A-01
                seats:
                  council: { name: Council, agency: council, held by: director }
                  police: { name: Police, agency: force }
                  lay: { name: Lay member }
                chair: not set
                quorum: not set
                decides by: not set
            ladders:""")
        .and(
            LAST_STEP,
            "      appeal: { endorsement: Appeal, on: meet, who: appeals, rule: NS-G-01, "
                + key
                + ": meet, outcomes: { upheld: { name: Upheld, then: goes on } }, silence means: waits"
                + " }\n"
                + LAST_STEP);
  }

  @Test
  void no_member_takes_part_at_two_tiers() {
    SmallFramework framework = withAppeals("other person than");
    String given = "given: [" + DECIDED + "]";
    String appeal = "when: { endorse: appeal, outcome: upheld, present: ";

    framework.assertExamplePasses(
        given,
        appeal + "[director, appeals/lay] }",
        "then: { refused: NS-G-01, says: those who took part in }");
    framework.assertExamplePasses(
        given, appeal + "[appeals/police, appeals/lay] }", "then: { steps: { appeal: met } }");
  }

  @Test
  void no_agency_takes_part_at_two_tiers() {
    SmallFramework framework = withAppeals("other agency than");
    String given = "given: [" + DECIDED + "]";
    String appeal = "when: { endorse: appeal, outcome: upheld, present: ";

    framework.assertExamplePasses(
        given, appeal + "[appeals/police, appeals/lay] }", "then: { refused: NS-G-01 }");
    framework.assertExamplePasses(given, appeal + "[appeals/lay] }");
  }

  @Test
  void a_member_of_the_first_tier_cannot_take_the_second_alone() {
    SmallFramework.with("on: meet", "on: meet\n        other person than: meet")
        .assertExamplePasses(
            "given: [" + DECIDED + "]",
            "when: { endorse: agree, outcome: yes }",
            "then: { refused: NS-G-01, says: a different person }");
  }

  @Test
  void an_answer_given_by_silence_stands_with_the_rest() {
    String silent =
        "      checked: { endorsement: Check, on: meet, who: manager, rule: NS-G-01, within: 1"
            + " day, of: meet, outcomes: { fine: { name: Fine, then: goes on } }, silence means:"
            + " agrees }\n";
    SmallFramework repeated = SmallFramework.with(LAST_STEP, silent + LAST_STEP);
    SmallFramework stands =
        repeated.and("then: goes back", "then: goes back, the rest stands: yes");
    String sentBack = "given: [" + DECIDED + ", { at: 2026-06-15, endorse: agree, outcome: no }]";
    String again = "when: { at: 2026-06-16, " + DECIDE + " }";

    stands.assertExamplePasses(sentBack, "then: { steps: { meet: returned, checked: met } }");
    stands.assertExamplePasses(sentBack, again, "then: { steps: { agree: open, checked: met } }");
    repeated.assertExamplePasses(sentBack, again, "then: { steps: { checked: open } }");
  }

  @Test
  void a_challenged_decision_stands_and_can_be_made_again_until_a_later_step_is_done() {
    SmallFramework framework =
        SmallFramework.with("then: goes back", "then: goes on, may be reconsidered: yes")
            .and("after: [{ meet: review }]", "after: [{ meet: review }, agree]");
    String challenged = "given: [" + DECIDED + ", { endorse: agree, outcome: no }";
    String again = "when: { " + DECIDE + " }";

    framework.assertExamplePasses(challenged + "]", "then: { steps: { meet: met, begin: open } }");
    framework.assertExamplePasses(challenged + "]", again, "then: { steps: { agree: open } }");
    framework.assertExamplePasses(
        challenged + ", { do: begin }]", again, "then: { refused: integrity }");
    framework.assertExamplePasses(
        "given: [" + DECIDED + ", { endorse: agree, outcome: yes }]",
        again,
        "then: { refused: integrity }");
  }

  @Test
  void a_person_without_a_seat_is_refused_under_the_rule_of_the_body() {
    SmallFramework framework = new SmallFramework(SmallFramework.SOUND);
    String when = "when: { at: 2026-06-10, decide: meet, option: review, present: [force] }";

    framework.assertExamplePasses("given: [" + REFERRED + "]", when, "then: { refused: NS-A-01 }");
    framework.assertExamplePasses("given: [" + REFERRED + "]", when, "then: { refused: rule }");
  }

  @Test
  void a_vice_chair_from_outside_the_body_reads_a_case_that_they_may_chair_or_have_chaired() {
    SmallFramework framework =
        SmallFramework.with("chair: not set", "chair: { rule: NS-A-01, post: head, vice: deputy }")
            .and("outside:", "  head: { name: Head }\n  deputy: { name: Deputy Head }\noutside:");
    String booked = "given: [" + REFERRED + ", { plan: meet, for: 2026-06-10 }]";
    String decide = "when: { at: 2026-06-10, " + DECIDE + ", chair: ";

    framework.assertExamplePasses("given: [" + REFERRED + "]", "then: { closed to: deputy }");
    framework.assertExamplePasses(booked, "then: { opens for: [head, deputy] }");
    framework.assertExamplePasses(
        booked, decide + "deputy }", "then: { opens for: deputy, closed to: head }");
    framework.assertExamplePasses(
        booked, decide + "head }", "then: { opens for: head, closed to: deputy }");
  }

  @Test
  void an_unknown_way_beside_a_casting_vote_is_reported_at_the_way() {
    FrameworkError error =
        SmallFramework.with(
                "decides by: not set",
                "decides by: { rule: NS-A-01, way: by acclaim, casting vote: { by: a second vote }"
                    + " }")
            .onlyErrorAt("by acclaim");

    assertThat(error.describe()).contains("majority of those present");
  }

  @Test
  void a_quorum_can_count_the_agencies_of_one_kind() {
    String quorum = "at least: 2\n      of: different agencies\n      among: police";
    SmallFramework oneForce = SmallFramework.with("each of: [local-authority, police]", quorum);
    SmallFramework framework =
        oneForce
            .and("posts:", "  rail: { name: Railway Police, is: police }\nposts:")
            .and(
                "police: { name: Police, agency: force }",
                "police: { name: Police, agency: force, places: 2 }\n"
                    + "      rail: { name: Railway Police, agency: rail }");
    String meet = "when: { meet: case-panel, present: [case-panel/police, ";

    assertThat(oneForce.onlyErrorKind()).isEqualTo(Kind.QUORUM_OUT_OF_REACH);
    framework.assertExamplePasses(
        meet + "case-panel/police/2, director] }", "then: { quorum: not quorate }");
    framework.assertExamplePasses(meet + "case-panel/rail] }", "then: { quorum: quorate }");
  }

  @Test
  void only_a_correction_undoes_a_fact_that_stays_yes() {
    SmallFramework.with("Was harmed,", "Was harmed, stays yes: yes,")
        .assertExamplePasses(
            "given: [" + REFERRED + "]",
            "when: { facts: { harmed: no } }",
            "then: { refused: integrity, says: so the answer must be yes }");
    assertThat(SmallFramework.with("name: Where,", "name: Where, stays yes: yes,").onlyErrorKind())
        .isEqualTo(Kind.NOT_TOGETHER);
  }
}
