package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.tasks.CaseTasks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Unfinished work does not restart")
class UnfinishedWorkTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { police: { name: Police }, hospital: { name: Hospital }, school: { name: School } }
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

  private List<LocalDate> waitingSince(String step, String owner) {
    return new CaseTasks(driver.caseFile(), driver.assessment())
        .all().stream()
            .filter(task -> task.step().equals(step) && task.owner().code().endsWith(owner))
            .map(task -> task.timing().since())
            .toList();
  }

  @Test
  void a_finished_decision_waits_from_its_send_back_even_if_it_is_then_deferred() {
    decide("none", "2026-03-09");
    driver.on("2026-09-01").by("chair").does(driver.answers("approve", "back", Map.of()));
    assertThat(waitingSince("decide", "")).containsExactly(LocalDate.of(2026, 9, 1));

    decide("defer", "2026-10-01");
    assertThat(waitingSince("decide", "")).containsExactly(LocalDate.of(2026, 9, 1));
  }

  @Test
  void a_deferral_restarts_the_wait_only_for_what_was_finished() {
    decide("defer", "2026-04-13");

    assertThat(waitingSince("decide", "")).containsExactly(LocalDate.of(2026, 3, 2));
    assertThat(waitingSince("returns", "hospital")).containsExactly(LocalDate.of(2026, 3, 2));
    assertThat(waitingSince("returns", "police")).containsExactly(LocalDate.of(2026, 4, 13));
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

  @ParameterizedTest
  @CsvSource({"2026-03-16, false, 0", "2026-03-20, false, 1", "2026-03-20, true, 1"})
  void a_return_that_came_late_stays_late_when_it_is_asked_for_again(
      String came, boolean othersAwaited, int late) {
    if (othersAwaited) {
      driver.on("2026-03-19").does(driver.agencies("school"));
    }
    returned("hospital", came);
    decide("defer", "2026-03-23");
    returned("hospital", "2026-03-24");
    decide("defer", "2026-03-25");

    assertThat(missed(driver)).hasSize(late).allMatch("2026-03-17"::equals);
    assertThat(driver.review().lateWork())
        .filteredOn(due -> due.agency().isPresent())
        .hasSize(late)
        .allMatch(due -> due.agency().equals(Optional.of("hospital")))
        .allMatch(due -> describe(due).equals("MET_LATE 2026-03-16, first 2026-03-16"));
  }

  @Test
  void an_overdue_return_is_not_late_if_it_is_found_to_have_come_in_time() {
    decide("defer", "2026-03-23");
    driver.reporting("2026-03-13").does(driver.returned("returns", "hospital", "given"));

    assertThat(missed(driver)).isEmpty();
  }

  @Test
  void a_task_that_was_done_late_stays_late_after_a_send_back() {
    returned("hospital", "2026-03-03");
    decide("none", "2026-03-03");
    driver.on("2026-03-12").does(driver.done("tell"));
    driver.by("chair").does(driver.answers("approve", "back", Map.of()));
    decide("none", "2026-03-13");
    driver.does(driver.done("tell"));

    assertThat(driver.step("tell").due().get(0).state()).isEqualTo(StepDeadline.State.MET);
    assertThat(missed(driver)).containsExactly("2026-03-11");
  }

  @ParameterizedTest
  @CsvSource({"2026-03-16, 0", "2026-04-13, 1"})
  void a_return_that_is_overdue_when_its_review_is_replaced_was_missed(String day, int late) {
    decide("defer", "2026-03-09");
    returned("police", "2026-03-09");
    driver
        .on(day)
        .does(new ReviewEvent.ReviewOpened("review-2", "other", "police", Map.of()))
        .does(new ReviewEvent.ReviewEndedEarly("review-1", Optional.of("review-2"), Map.of()))
        .on("2026-04-14");

    assertThat(driver.review().lateWork())
        .map(UnfinishedWorkTest::describe)
        .hasSize(late)
        .allMatch("MISSED 2026-03-16, first 2026-03-16"::equals);
    assertThat(missed(driver)).hasSize(late);

    // Once it is asked for again, it is overdue instead.
    driver.does(new AgencyEvent.AgenciesNamed("review-2", Set.of("hospital")));
    assertThat(missed(driver)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_handover_leaves_the_returns_and_their_lateness_as_they_were(boolean decided) {
    CaseDriver c = handedOver(decided);

    assertThat(c.step("returns").byAgency()).containsOnlyKeys("police");
    assertThat(c.step("returns").due())
        .map(UnfinishedWorkTest::describe)
        .containsExactly("MISSED 2026-03-16, first 2026-03-16");
    assertThat(describe(c.step("tell").due().get(0)))
        .isEqualTo("OVERDUE 2026-03-27, first 2026-03-27");
    assertThat(missed(c)).containsExactly("2026-03-17");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-04-02 | false | OPEN 2026-05-04, first 2026-04-03 | 1",
        "2026-04-13 | false | OVERDUE 2026-04-03, first 2026-04-03 | 1",
        "2026-04-13 | true | MET 2026-05-04, first 2026-05-04 | 2"
      })
  void sending_back_a_decision_that_was_handed_over_does_not_restart_the_next_review(
      String sentBack, boolean done, String expected, int missed) {
    CaseDriver c = handedOver(true).on(sentBack);
    if (done) {
      c.does(
          new ProgressEvent.StepDone(
              "review-2", "plan", Optional.empty(), Optional.empty(), Map.of()));
    }
    c.by("chair").does(c.answers("approve", "back", Map.of()));
    c.on("2026-04-20").by("manager").does(c.decides("decide", "hold", Map.of()));

    assertThat(describe(c.assessment().step("review-2", "plan").orElseThrow().due().get(0)))
        .isEqualTo(expected);
    assertThat(missed(c)).hasSize(missed);
  }

  /** Decides on 20 March, without the hospital's return, and opens the next review on 1 April. */
  private static CaseDriver handedOver(boolean decided) {
    String opening =
        "      open: { duty: Opened, who: manager, after: [{ decide: hold }], rule: NS-01, done by opening: full%s }\n"
            .formatted(decided ? ", decided as: go" : "");
    String policy =
        POLICY
                .replace("none: No review,", "none: No review, hold: Hold a review,")
                .replace("      tell:", opening + "      tell:")
            + """
              full:
                name: Full review
                concept: learning review
                rule: NS-01
                referral: { rule: NS-01 }
                steps:
                  scope: { decision: Scope, who: chair, rule: NS-01, options: { go: { name: Go ahead, counts as: learning-review }, stop: { name: Stop, counts as: no-further-action } }, if they disagree: not set }
                  plan: { duty: Planned, who: manager, after: [{ scope: go }], rule: NS-01, within: 2 weeks, of: scope }
            """;
    CaseDriver c = CaseDriver.of(PolicyFixtures.parse(policy)).post("manager", "chair");
    c.by("manager").refers("local", "police", Map.of(), Map.of());
    c.does(c.agencies("police", "hospital"));
    c.reporting("2026-03-02").does(c.returned("returns", "police", "given"));
    c.on("2026-03-20").by("manager").does(c.decides("decide", "hold", Map.of())).on("2026-04-01");
    return decided
        ? c.does(
            new ReviewEvent.ReviewOpened("review-2", "full", "", Map.of()),
            new ReviewEvent.ReviewContinued("review-2", "review-1", Optional.of("go")))
        : c.does(new ReviewEvent.ReviewOpened("review-2", "full", "police", Map.of()));
  }

  /** Returns the days from which the figures count a missed deadline. */
  private static List<String> missed(CaseDriver c) {
    return new CaseSummariser(c.caseFile(), c.assessment())
        .summarise("case").reviews().stream()
            .flatMap(review -> review.conduct().orElseThrow().daysOf(Concern.LATE).stream())
            .map(LocalDate::toString)
            .toList();
  }
}
