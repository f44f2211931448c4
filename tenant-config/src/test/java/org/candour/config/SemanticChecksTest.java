package org.candour.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A framework that parses is checked semantically")
class SemanticChecksTest {
  @Nested
  @DisplayName("A step can never begin")
  class NeverBegins {
    @Test
    void when_it_waits_for_itself() {
      FrameworkError error =
          SmallFramework.with("tells: ministry", "after: [notify]").errors().get(0);
      assertEquals(Kind.UNREACHABLE, error.kind());
      assertEquals("reviews.appraisal.steps.notify.after", error.location().path());
    }

    @Test
    void when_two_steps_wait_for_each_other() {
      List<FrameworkError> errors =
          SmallFramework.with("tells: ministry", "after: [meet]").errors();
      assertEquals(
          List.of(Kind.UNREACHABLE, Kind.UNREACHABLE, Kind.UNREACHABLE, Kind.UNREACHABLE),
          errors.stream().map(FrameworkError::kind).toList());
    }

    @Test
    void when_it_needs_two_answers_that_cannot_both_be() {
      FrameworkError error =
          SmallFramework.with(
                  "after: [{ meet: review }]", "after: [{ meet: review }, { meet: none }]")
              .onlyErrorAt("after: [{ meet: review }, {");
      assertEquals(Kind.UNREACHABLE, error.kind());
    }
  }

  @Nested
  @DisplayName("A quorum is out of reach")
  class QuorumOutOfReach {
    @Test
    void when_no_seat_is_for_one_of_those_it_asks_for() {
      FrameworkError error =
          SmallFramework.with("      police: { name: Police, agency: force }\n", "")
              .onlyErrorAt("quorum:");
      assertEquals(Kind.QUORUM_OUT_OF_REACH, error.kind());
      assertEquals(List.of("Case Panel", "no member represents the police"), error.arguments());
    }

    @Test
    void when_it_asks_for_more_people_than_there_are_places() {
      assertEquals(
          Kind.QUORUM_OUT_OF_REACH,
          SmallFramework.with("each of: [local-authority, police]", "at least: 3")
              .onlyErrorAt("quorum:")
              .kind());
    }

    @Test
    void when_the_seat_does_not_count() {
      assertEquals(
          Kind.QUORUM_OUT_OF_REACH,
          SmallFramework.with("agency: force }", "agency: force, counts: no }")
              .onlyErrorAt("quorum:")
              .kind());
    }
  }

  @Nested
  @DisplayName("A duty has no owner")
  class NoOwner {
    @Test
    void when_it_does_not_say_who() {
      FrameworkError error =
          SmallFramework.with("        who: local-authority\n", "").onlyErrorAt("notify:");
      assertEquals(Kind.OWNER_NOT_SAID, error.kind());
    }

    @Test
    void when_no_agency_carries_its_tag() {
      FrameworkError error =
          SmallFramework.with(
                  "name: Northshire Council, is: local-authority", "name: Northshire Council")
              .errors()
              .stream()
              .filter(d -> d.kind() == Kind.NOBODY_OWNS)
              .findFirst()
              .orElseThrow();
      assertEquals("reviews.appraisal.steps.notify.who", error.location().path());
    }

    @Test
    void when_it_is_for_a_chair_that_is_not_set() {
      assertEquals(
          Kind.NOBODY_OWNS,
          SmallFramework.with("who: manager", "who: chair of case-panel")
              .onlyErrorAt("who: chair")
              .kind());
    }
  }

  @Nested
  @DisplayName("A time limit can never be counted")
  class NeverCounted {
    @Test
    void from_a_fact_that_is_no_date() {
      FrameworkError error =
          SmallFramework.with("of: aware\n", "of: harmed\n").onlyErrorAt("of: harmed");
      assertEquals(Kind.ANCHOR_NEVER_GIVES, error.kind());
    }

    @Test
    void from_the_step_it_limits() {
      assertEquals(
          Kind.ANCHOR_NEVER_GIVES,
          SmallFramework.with("of: aware\n", "of: notify\n").onlyErrorAt("of: notify").kind());
    }

    @Test
    void from_a_step_that_comes_after_it() {
      assertEquals(
          Kind.ANCHOR_NEVER_GIVES,
          SmallFramework.with("of: aware\n", "of: agree\n").onlyErrorAt("of: agree").kind());
    }
  }

  @Nested
  @DisplayName("An escalation path has an invalid block")
  class InvalidBlock {
    private SmallFramework blocking(String block) {
      return SmallFramework.with(
          "rungs: [{ who: director }]", "rungs: [{ who: director }], blocks: " + block);
    }

    @Test
    void when_no_review_that_uses_it_has_such_a_step() {
      assertEquals(
          "There is no step in a review that uses this escalation route “begn”.",
          blocking("{ steps: [begn] }").onlyErrorAt("steps: [begn]").message());
    }

    @Test
    void when_the_step_never_has_that_outcome() {
      assertEquals(
          Kind.DANGLING,
          blocking("{ steps: [{ agree: perhaps }] }").onlyErrorAt("steps: [{").kind());
    }

    @Test
    void when_it_blocks_the_decision_it_is_to_settle() {
      assertEquals(
          Kind.NOT_TOGETHER, blocking("{ steps: meet }").onlyErrorAt("steps: meet").kind());
    }

    @Test
    void when_it_is_lifted_by_an_owner_outside_the_path() {
      assertEquals(
          Kind.DANGLING,
          blocking("{ steps: begin, opened by: manager }").onlyErrorAt("opened by").kind());
    }

    @Test
    void when_it_says_neither_steps_nor_reviews() {
      assertEquals(Kind.MISSING, blocking("{ opened by: director }").errors().get(0).kind());
    }
  }

  @Nested
  @DisplayName("A no-response rule is invalid")
  class InvalidNoResponseRule {
    private static final String OUTCOMES =
        "{ yes: { name: Agrees, then: goes on }, no: { name: Does not, then: goes back } }";

    @Test
    void when_it_names_an_unknown_outcome() {
      SmallFramework small = SmallFramework.with("silence means: waits", "silence means: refuses");
      assertEquals(List.of(), small.errors());
      assertEquals(
          Kind.NOT_TOGETHER,
          new SmallFramework(small.text().replace("then: goes back", "then: goes on"))
              .onlyErrorAt("silence means")
              .kind());
    }

    @Test
    void when_there_is_no_deadline() {
      SmallFramework small = SmallFramework.with("silence means: waits", "silence means: agrees");
      assertEquals(
          "“silence means: agrees” and “no deadline” cannot be used together.",
          small
              .without("        by: day 14\n        of: referral\n")
              .onlyErrorAt("silence means")
              .message());
    }

    @Test
    void as_is_a_limit_on_returns_of_a_decision_that_is_never_returned() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with(
                  OUTCOMES, "{ yes: { name: Agrees, then: goes on } }\n        returns: once")
              .onlyErrorAt("returns")
              .kind());
    }
  }

  @Nested
  @DisplayName("A review is reopened or ended incorrectly")
  class InvalidReopenOrEnd {
    private SmallFramework review(String option) {
      return SmallFramework.with(
          "review: A review,", "review: { name: A review, " + option + " },");
    }

    @Test
    void by_a_decision_that_opens_what_comes_after_it() {
      assertEquals(
          Kind.NOT_TOGETHER, review("reopens: begin").onlyErrorAt("reopens: begin").kind());
    }

    @Test
    void by_a_decision_that_opens_what_is_not_there() {
      assertEquals(Kind.DANGLING, review("reopens: ntify").onlyErrorAt("ntify").kind());
    }

    @Test
    void by_an_end_that_a_step_comes_after() {
      assertEquals(
          Kind.UNREACHABLE, review("closes: yes").onlyErrorAt("after: [{ meet: review").kind());
    }

    @Test
    void not_by_opening_an_earlier_step_or_itself() {
      assertEquals(List.of(), review("reopens: [notify, meet]").errors());
    }
  }

  @Nested
  @DisplayName("Two steps cannot be blind to each other")
  class BlindAmiss {
    @Test
    void when_one_waits_for_the_other() {
      assertEquals(
          Kind.NOT_TOGETHER,
          SmallFramework.with("tells: ministry", "blind to: meet").onlyErrorAt("blind to").kind());
    }

    @Test
    void when_the_same_people_take_both() {
      assertEquals(
          "“blind to: other” and “who: Manager” cannot be used together.",
          SmallFramework.with(
                  "begin: {",
                  "other: { duty: Other, who: manager, rule: NS-G-01 }\n"
                      + "      begin: { blind to: other,")
              .onlyErrorAt("blind to")
              .message());
    }
  }

  @Test
  void a_window_that_closes_before_it_opens_is_empty() {
    FrameworkError error =
        SmallFramework.with("7 and 13 working days", "13 and 7 working days")
            .onlyErrorAt("13 and 7");
    assertEquals(Kind.EMPTY_WINDOW, error.kind());
  }
}
