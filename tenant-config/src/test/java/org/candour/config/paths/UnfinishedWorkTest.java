package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Unfinished work does not restart")
class UnfinishedWorkTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { police: { name: Police }, hospital: { name: Hospital } }
          posts: { manager: { name: Manager, is: business-unit }, chair: { name: Chair } }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-01
              says: Cases are reviewed.
              cites: Handbook
              level: remind
              referral: { rule: NS-01 }
              steps:
                returns: { duty: Returns, who: each involved agency, rule: NS-01, answers: { given: Given }, within: 2 weeks, of: the request, needed until: decide }
                decide:
                  decision: What next
                  who: manager
                  rule: NS-01
                  options: { none: No review, defer: { name: Defer, reopens: returns } }
                  if they disagree: not set
                approve: { endorsement: Approved, on: decide, who: chair, rule: NS-01, silence means: waits, outcomes: { ok: { name: Agreed, then: goes on }, back: { name: Sent back, then: goes back } } }
                tell: { duty: Told, who: manager, after: [decide], rule: NS-01, within: 1 week, of: decide }
            other:
              name: Other review
              concept: local review
              rule: NS-01
              referral: { rule: NS-01 }
              steps:
                replies: { duty: Replies, who: each involved agency, rule: NS-01, answers: { given: Given }, within: 3 weeks, of: the request }
          """;
  private static final Framework FRAMEWORK = PolicyFixtures.parse(POLICY);

  private final CaseDriver driver = CaseDriver.of(FRAMEWORK).post("manager", "chair").by("manager");

  @BeforeEach
  void askTwoAgenciesForThe16th() {
    driver
        .refers("local", "police", Map.of(), Map.of())
        .does(driver.agencies("police", "hospital"));
    returned("police", "2026-03-02");
  }

  private void returned(String agency, String day) {
    driver.on(day).reporting(day).does(driver.returned("returns", agency, "given")).by("manager");
  }

  private void decide(String option, String day) {
    driver.on(day).by("manager").does(driver.decides("decide", option, Map.of()));
  }

  private StepDeadline owedBy(String agency) {
    return driver.step("returns").owedBy(Optional.of(agency)).due().get(0);
  }

  private static String describe(StepDeadline due) {
    return "%s %s, first %s"
        .formatted(due.state(), due.day().orElseThrow(), due.firstDay().orElseThrow());
  }

  @Test
  void a_late_return_stays_late_through_three_deferrals_and_when_it_arrives() {
    for (String day : List.of("2026-04-13", "2026-04-20", "2026-04-27")) {
      decide("defer", day);
      assertThat(describe(owedBy("hospital"))).isEqualTo("OVERDUE 2026-03-16, first 2026-03-16");
    }
    // The police had answered, so the first deferral gave them new work.
    assertThat(describe(owedBy("police"))).isEqualTo("OPEN 2026-04-27, first 2026-04-27");

    returned("police", "2026-04-27");
    returned("hospital", "2026-04-28");
    assertThat(driver.step("returns").due())
        .map(UnfinishedWorkTest::describe)
        .containsExactly("MET_LATE 2026-03-16, first 2026-03-16");
  }

  @Test
  void a_return_that_is_not_late_keeps_its_date_and_can_be_on_time() {
    decide("defer", "2026-03-09");
    assertThat(describe(owedBy("hospital"))).isEqualTo("OPEN 2026-03-16, first 2026-03-16");

    returned("hospital", "2026-03-16");
    returned("police", "2026-03-20");
    assertThat(driver.step("returns").due())
        .map(StepDeadline::state)
        .containsExactly(StepDeadline.State.MET);
  }

  @Test
  void a_return_that_a_later_decision_overtakes_was_still_missed() {
    decide("defer", "2026-04-13");
    decide("none", "2026-04-14");

    assertThat(describe(owedBy("hospital"))).isEqualTo("MISSED 2026-03-16, first 2026-03-16");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-03-05 | OPEN 2026-03-30, first 2026-03-10",
        "2026-03-20 | OVERDUE 2026-03-10, first 2026-03-10"
      })
  void a_send_back_postpones_only_work_that_is_not_late(String sentBack, String expected) {
    decide("none", "2026-03-03");
    driver.on(sentBack).by("chair").does(driver.answers("approve", "back", Map.of()));
    decide("none", "2026-03-23");

    assertThat(describe(driver.step("tell").due().get(0))).isEqualTo(expected);
  }

  @Test
  void a_policy_move_that_postpones_a_return_keeps_its_first_date() {
    driver
        .on("2026-03-09")
        .because("A longer limit.")
        .movesTo(PolicyFixtures.parse(POLICY.replace("2 weeks", "4 weeks")));

    assertThat(describe(owedBy("hospital"))).isEqualTo("OPEN 2026-03-30, first 2026-03-16");
  }

  @Test
  void a_late_return_is_still_late_in_the_review_that_replaces_its_own() {
    driver
        .on("2026-04-13")
        .does(new ReviewEvent.ReviewOpened("review-2", "other", "police", Map.of()))
        .does(new ReviewEvent.ReviewEndedEarly("review-1", Optional.of("review-2"), Map.of()))
        .does(new AgencyEvent.AgenciesNamed("review-2", Set.of("police", "hospital")));

    assertThat(driver.assessment().review("review-2").orElseThrow().due())
        .map(UnfinishedWorkTest::describe)
        .containsExactly(
            "OVERDUE 2026-03-16, first 2026-03-16", "OPEN 2026-05-04, first 2026-05-04");
  }
}
