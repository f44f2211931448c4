package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can say that every case owes, whatever review follows")
class CaseDutiesTest {
  private static final String TOLD =
      "told: { duty: Family told, who: manager, rule: NS-A-01, within: 2 working days, of: referral"
          + " }";
  private static final String HEARD =
      "heard: { duty: Family heard, who: director, after: [told], when: { fact: harmed }, rule:"
          + " NS-A-01, within: 5 days, of: told }";

  private static SmallFramework withCaseDuties(String... duties) {
    return SmallFramework.with(
        "reviews:\n", "case duties:\n  " + String.join("\n  ", duties) + "\nreviews:\n");
  }

  private static void assertExamplePasses(
      SmallFramework small, String given, String when, String then) {
    small.assertExamplePasses(
        "given: [{ at: 2026-06-01 09:00, refer: appraisal }" + given + "]",
        "when: " + when,
        "then: " + then);
  }

  @Nested
  class Says {

    @Test
    void how_a_date_may_be_moved() {
      SmallFramework moved =
          withCaseDuties(
              TOLD.replace(
                  ", of: referral", ", of: referral, extension: { by: director, rule: NS-A-01 }"));
      assertExamplePasses(
          moved,
          "",
          "{ at: 2026-06-02 10:00, extend: told, limit: NS-A-01, until: 2026-06-10 }",
          "{ due: { NS-A-01: 2026-06-10 } }");
    }

    @Test
    void that_it_waits_for_the_next_meeting_on_any_review_of_the_case() {
      assertExamplePasses(
          withCaseDuties(
              "told: { duty: Family told, who: manager, rule: NS-A-01, by: next meeting of"
                  + " case-panel }"),
          ", { plan: meet, for: 2026-06-12 }",
          "{ at: 2026-06-02 10:00, facts: { harmed: yes } }",
          "{ due: { NS-A-01: 2026-06-12 } }");
    }

    @Test
    void so_that_people_can_read_it() {
      PolicyChapter chapter =
          PlainPolicy.of(withCaseDuties(TOLD).read().framework().orElseThrow()).chapters().stream()
              .filter(c -> c.id().equals("case"))
              .findFirst()
              .orElseThrow();
      assertTrue(
          chapter.toString().contains("as soon as the case is referred"), chapter.toString());
    }
  }

  @Nested
  class Is_invalid {

    @Test
    void when_a_step_of_a_review_has_the_same_id() {
      FrameworkError both = withCaseDuties(TOLD.replace("told:", "notify:")).errors().get(0);
      assertEquals(Kind.NAME_TWICE, both.kind());
      assertEquals("case duties.notify", both.location().path());
    }

    @Test
    void when_it_decides_something() {
      assertThat(
              withCaseDuties("told: { decision: Whether, who: manager, rule: NS-A-01, duty: Told }")
                  .errors())
          .isNotEmpty()
          .allMatch(d -> d.kind() == Kind.UNKNOWN_KEY);
    }

    @Test
    void when_it_comes_after_a_step_of_a_review() {
      assertEquals(
          Kind.DANGLING, withCaseDuties(HEARD.replace("[told]", "[notify]"), TOLD).onlyErrorKind());
    }

    @Test
    void when_it_can_have_no_owner() {
      assertEquals(
          Kind.NOBODY_OWNS,
          withCaseDuties("told: { duty: Told, who: each involved agency, rule: NS-A-01 }")
              .onlyErrorKind());
      assertEquals(
          Kind.OWNER_NOT_SAID,
          withCaseDuties("told: { duty: Told, rule: NS-A-01 }").onlyErrorKind());
    }

    @Test
    void when_it_can_never_begin_or_is_for_no_case() {
      assertEquals(
          Kind.UNREACHABLE,
          withCaseDuties(TOLD.replace("rule:", "after: [told], rule:")).onlyErrorKind());
      assertEquals(
          Kind.UNREACHABLE,
          withCaseDuties(
                  TOLD.replace(
                      "rule:",
                      "when: { all of: [{ fact: harmed }, { none of: [{ fact: harmed }] }] },"
                          + " rule:"))
              .onlyErrorKind());
    }
  }
}
