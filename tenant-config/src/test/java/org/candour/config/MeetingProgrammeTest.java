package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.example.ExampleResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What a framework can say about how often a body meets")
class MeetingProgrammeTest {
  private static final String DECIDES = "          decides by: not set\n";

  /** Returns the small framework with this meeting programme for its panel. */
  private static SmallFramework panel(String... rules) {
    StringBuilder meetings = new StringBuilder("    meetings:\n");
    for (String rule : rules) {
      meetings.append("      - { rule: NS-A-01, ").append(rule).append(" }\n");
    }
    return SmallFramework.with("    decides by: not set\n", "    decides by: not set\n" + meetings);
  }

  private static SmallFramework occasions(SmallFramework small, String occasions) {
    return new SmallFramework(
        small.text().replace("ladders:\n", "occasions:\n" + occasions + "ladders:\n"));
  }

  /** Runs an example with these meetings and expectations of the panel's programme. */
  private static ExampleResult runExample(SmallFramework small, String given, String then) {
    return small.runExample(
        "given: [" + given + "]", "then: { programme: { NS-A-01: \"" + then + "\" } }");
  }

  private static void assertStatus(SmallFramework small, String given, String then) {
    assertEquals(List.of(), runExample(small, given, then).differences());
  }

  @Nested
  class Says {
    @Test
    void how_many_meetings_a_year_and_how_many_of_them_in_person() {
      SmallFramework board =
          panel(
              "at least: 3, in each: year, beginning in: April",
              "at least: 1, in each: year, beginning in: April, held: in person");
      assertStatus(
          board,
          "{ held: { case-panel: [2026-04-14 online, 2026-07-14 online, 2027-01-12 online] } },"
              + " { at: 2026-12-01, facts: { harmed: yes } }",
          "set 2027-03-31, by 2027-03-31");
    }

    @Test
    void how_many_in_any_rolling_period() {
      assertStatus(
          panel("at least: 2, in any: 12 months"),
          "{ at: 2027-06-01, facts: { harmed: yes } },"
              + " { held: { case-panel: [2026-05-10, 2026-11-20] } }",
          "overdue 2027-05-10");
    }

    @Test
    void a_fixed_interval_while_a_review_is_live() {
      SmallFramework monthly = panel("every: month, while live: appraisal");
      assertStatus(monthly, "", "none");
      assertStatus(
          monthly,
          "{ at: 2026-06-01, by: council, refer: appraisal },"
              + " { at: 2026-07-15, facts: { harmed: yes } }",
          "missed 2026-07-01, by 2026-08-01");
    }

    @Test
    void within_a_time_of_an_occasion_in_a_review_or_outside() {
      SmallFramework convenes = panel("within: 14 working days, after: told");
      String told = "  told: { name: the ministry was told, review: appraisal, step: notify }\n";
      String by = "  told: { name: a letter came }\n";
      assertStatus(
          occasions(convenes, told),
          "{ at: 2026-06-01, by: council, refer: appraisal }, { at: 2026-06-02, do: notify }",
          "by 2026-06-22");
      assertStatus(occasions(convenes, by), "{ occasion: told, on: 2026-04-02 }", "none");
      assertStatus(
          occasions(convenes, by),
          "{ at: 2026-06-01, facts: { harmed: yes } }, { occasion: told, on: 2026-04-02 }",
          "overdue 2026-04-24");
    }

    @Test
    void nothing_where_it_is_silent() {
      assertStatus(SmallFramework.with(DECIDES.strip(), DECIDES.strip()), "", "none");
    }
  }

  @Nested
  class Is_invalid {
    @Test
    void when_it_names_a_review_an_occasion_or_a_step_that_is_not_there() {
      assertEquals(Kind.DANGLING, panel("every: month, while live: apraisal").onlyErrorKind());
      assertEquals(Kind.DANGLING, panel("within: 14 days, after: told").onlyErrorKind());
      assertEquals(
          Kind.DANGLING,
          occasions(panel("in: May"), "  told: { name: told, review: appraisal, step: no }\n")
              .onlyErrorKind());
    }

    @Test
    void when_a_month_period_or_count_is_malformed() {
      assertEquals(Kind.NOT_ONE_OF, panel("in: [Mai]").onlyErrorKind());
      assertEquals(Kind.NO_PARTS, panel("in: []").onlyErrorKind());
      assertEquals(Kind.NOT_ONE_OF, panel("at least: 2, in each: 5 months").onlyErrorKind());
      assertEquals(Kind.BAD_VALUE, panel("at least: none, in each: year").onlyErrorKind());
    }

    @Test
    void when_its_start_date_is_malformed() {
      assertEquals(Kind.NO_SUCH_DAY, panel("in: May, since: 2026-02-30").onlyErrorKind());
      assertEquals(Kind.NO_SUCH_DAY, panel("in: May, since: 0001-01-01").onlyErrorKind());
    }
  }
}
