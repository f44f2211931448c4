package org.candour.config;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A step after either of two others")
class AfterOneOfTest {
  private static final String BEGIN = "who: manager, after: [{ meet: review }]";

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
}
