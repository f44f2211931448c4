package org.candour.config;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A step whose deadline comes before its earliest date")
class ConflictingLimitsTest {
  private static final String BEGIN = "begin: { duty: Review begun,";
  private static final String GIVEN =
      "given: [{ at: 2026-06-01 09:00, refer: appraisal }, { at: 2026-06-15 10:00, do: notify }]";

  private static SmallFramework withLimit(String limit) {
    return SmallFramework.with(
        BEGIN,
        "visit: { duty: Visit, who: manager, rule: NS-G-01, limits: [{ within: 2 weeks, of: referral }, { rule: NS-A-01, of: notify, "
            + limit
            + " }] }\n      "
            + BEGIN);
  }

  @Test
  void can_be_done_before_its_window() {
    withLimit("between: 3 and 5 working days")
        .assertExamplePasses(
            GIVEN,
            "when: { do: visit }",
            "then: { steps: { visit: met }, marked: { note: NS-A-01 } }");
  }

  @Test
  void keeps_a_waiting_period_and_says_that_the_deadline_cannot_be_met() {
    SmallFramework small = withLimit("not before: 3 working days");
    small.assertExamplePasses(GIVEN, "when: { do: visit }", "then: { refused: [NS-A-01] }");
    small.assertExamplePasses(GIVEN, "then: { says: [cannot be met] }");
  }
}
