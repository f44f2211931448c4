package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.config.PolicyFixtures;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.cases.DeathEntries;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.candour.engine.summary.ExceptionItem.Detail;
import org.candour.engine.summary.ExceptionItem.Kind;
import org.candour.engine.summary.ReviewExceptions;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A review's exceptions")
class ExceptionsTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          national rules: [NA-01]
          tags: { business-unit: the business unit }
          agencies: { police: { name: Police }, hospital: { name: Hospital } }
          posts: { manager: { name: Manager, is: business-unit } }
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
                returns: { duty: Returns, who: each involved agency, rule: NS-01, answers: { given: Given }, within: 2 weeks, of: referral, needed until: decide }
                notify: { duty: Notify, who: manager, rule: NA-01, says: Notify in a week., cites: Handbook, level: remind, within: 1 week, of: referral }
                file: { duty: File, who: manager, rule: NS-01, within: 1 week, of: referral }
                decide:
                  decision: What next
                  who: manager
                  rule: NS-01
                  within: 4 weeks
                  of: referral
                  extension: { by: manager, rule: NS-01 }
                  options: { none: No review, stop: { name: Stop, closes: yes }, defer: { name: Defer, reopens: returns } }
                  if they disagree: not set
          """;
  private static final Framework FRAMEWORK = PolicyFixtures.parse(POLICY);
  private static final Map<String, Value> NO_RETURNS =
      Map.of(SkipReason.keyOf("returns"), CaseDriver.text("Invented."));

  /**
   * Referred on 2 March: the notice is due on the 9th, returns the 16th and a decision the 30th.
   */
  private final CaseDriver driver =
      CaseDriver.of(FRAMEWORK)
          .post("manager")
          .by("manager")
          .refers("local", "police", Map.of(), Map.of());

  private static ReviewSummary summary(CaseDriver driver) {
    return new CaseSummariser(driver.caseFile(), driver.assessment())
        .summarise("case")
        .reviews()
        .get(0)
        .asAt(LondonTime.dayOf(driver.now()))
        .orElseThrow();
  }

  private static List<ExceptionItem> items(CaseDriver driver) {
    return summary(driver).exceptions().items();
  }

  private List<String> words() {
    return CaseExceptions.of(summary(driver), FRAMEWORK).lines().stream()
        .map(
            line ->
                String.join(
                    " | ", line.title(), line.note(), line.owner(), line.when(), line.dates()))
        .toList();
  }

  private CaseDriver notified() {
    return driver.does(driver.done("notify"));
  }

  private void decide(String day, String option) {
    driver.on(day).does(driver.decides("decide", option, NO_RETURNS));
  }

  private void returned(String day) {
    driver
        .on(day)
        .reporting(day)
        .does(driver.returned("returns", "hospital", "given"))
        .by("manager");
  }

  private void give(String day, String due) {
    driver.on(day).because("Invented.").does(dueOn("hospital", due));
  }

  @Test
  void a_punctual_review_has_none_even_if_it_misses_a_local_deadline() {
    notified().does(driver.agencies("hospital"));
    returned("2026-03-16");
    decide("2026-03-30", "none");
    driver.on("2026-06-01").does(driver.done("file"));

    ReviewExceptions found = summary(driver).exceptions();
    assertThat(found.items()).isEmpty();
    assertThat(found.measured()).containsExactlyInAnyOrder(Kind.values());
    assertThat(found.timelyReturns()).hasSize(1);
    assertThat(found.limits())
        .extracting(ReviewExceptions.Limit::name)
        .containsExactly("Notify", "What next");
  }

  @Test
  void a_missed_limit_is_owed_and_then_lasts_and_is_new_from_the_day_it_was_recorded() {
    driver.on("2026-03-10");
    assertThat(items(driver)).singleElement().matches(ExceptionItem::isOwed);
    assertThat(summary(driver).exceptions().lastNamed()).isEmpty();

    driver.on("2026-03-20").reporting("2026-03-12").does(driver.done("notify"));

    assertThat(words())
        .containsExactly(
            "Time limit missed | Notify | Manager | 3 days late | Due 9 March 2026, done 12 March 2026");
    assertThat(items(driver).get(0).arose()).isEqualTo("2026-03-10");
    assertThat(summary(driver).exceptions().lastNamed()).contains(LocalDate.of(2026, 3, 20));
  }

  @Test
  void the_first_limit_is_missed_once_however_often_the_decision_is_deferred() {
    notified();
    decide("2026-04-06", "defer");
    decide("2026-04-13", "defer");
    decide("2026-04-20", "none");

    assertThat(items(driver))
        .extracting(ExceptionItem::detail)
        .containsExactly(Detail.FIRST_LIMIT_MISSED);
  }

  @Test
  void a_limit_that_ends_with_the_sending_names_the_step_that_its_dates_describe() {
    String policy =
        POLICY.replace("    steps:\n", "    measured by: [decide, send]\n    steps:\n")
            + "      send: { duty: Send, who: manager, after: [decide], rule: NS-01,"
            + " set by case: At once. }\n";
    CaseDriver sending =
        CaseDriver.of(PolicyFixtures.parse(policy))
            .post("manager")
            .by("manager")
            .on("2026-03-02")
            .refers("local", "police", Map.of(), Map.of());
    sending.does(sending.done("notify")).on("2026-04-05");
    assertThat(firstLimit(sending))
        .containsExactly("What next: Not yet done", "What next: Not done");

    sending.does(sending.decides("decide", "none", NO_RETURNS));
    assertThat(firstLimit(sending)).containsExactly("Send: Not yet done", "Send: Not done");

    sending.on("2026-04-06").does(sending.done("send"));
    assertThat(firstLimit(sending)).containsExactly("Send: 7 days late", "Send: 7 days late");
  }

  /** Returns the first limit as an exception, and as a row of a worksheet's timing. */
  private List<String> firstLimit(CaseDriver of) {
    CaseExceptions found = CaseExceptions.of(summary(of), FRAMEWORK);
    return Stream.concat(
            found.lines().stream().map(line -> line.note() + ": " + line.when()),
            found.limits().stream()
                .filter(limit -> limit.first())
                .map(
                    limit ->
                        limit.name()
                            + ": "
                            + limit.timing().lateBy().map(by -> by + " late").orElse("Not done")))
        .toList();
  }

  @Test
  void overdue_work_is_still_missed_when_an_outcome_closes_the_review() {
    decide("2026-03-20", "stop");

    assertThat(words())
        .containsExactly("Time limit missed | Notify | Manager | Not done | Due 9 March 2026");
  }

  @ParameterizedTest(name = "it is screened out on {0}, by an answer with {1}")
  @CsvSource({
    "2026-03-30, 'closes: no', 0",
    "2026-03-31, 'closes: no', 1",
    "2026-03-30, 'closes: yes', 0",
    "2026-03-31, 'closes: yes', 1"
  })
  void a_first_limit_stays_missed_if_the_referral_is_screened_out_after_it(
      String day, String effect, int missed) {
    String screening =
        "screen: { decision: Screening, who: manager, rule: NS-01, if they disagree: not set,"
            + " options: { in: In, out: { name: Out, %s } } }".formatted(effect);
    String policy =
        POLICY
            .replace(
                "    steps:\n", "    measured by: [decide]\n    steps:\n      " + screening + "\n")
            .replace(
                "decision: What next\n", "decision: What next\n        after: [{ screen: in }]\n");
    CaseDriver screened =
        CaseDriver.of(PolicyFixtures.parse(policy))
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());
    screened.does(screened.done("notify"), screened.done("file")).on(day);

    screened.does(screened.decides("screen", "out", Map.of()));

    assertThat(firstLimit(screened.on("2026-06-01")))
        .isEqualTo(Collections.nCopies(2 * missed, "What next: Not done"));
    assertThat(summary(screened).limitMissedOn(LocalDate.MAX).stream()).hasSize(missed);
    assertThat(summary(screened).limit().stream())
        .noneMatch(limit -> limit.isOverdue(LocalDate.parse(day)));
  }

  @Test
  void an_extension_is_an_exception_although_the_review_is_on_time() {
    notified()
        .on("2026-03-25")
        .does(
            new ProgressEvent.DeadlineExtended(
                CaseDriver.REVIEW,
                "decide",
                "NS-01",
                LocalDate.of(2026, 4, 30),
                Map.of("reason", CaseDriver.text("Invented."))));
    decide("2026-04-20", "none");

    assertThat(words())
        .containsExactly(
            "Time limit extended, then met | What next | Manager | Done 20 April 2026 | First due 30 March 2026");
    assertThat(summary(driver).limitMetOn()).isPresent();
  }

  @Test
  void a_late_return_outlasts_its_arrival_and_a_move_to_a_longer_limit_but_is_never_named() {
    notified().does(driver.agencies("hospital"));
    driver.on("2026-03-17");
    assertThat(items(driver)).singleElement().matches(ExceptionItem::isOwed);

    returned("2026-03-18");
    driver
        .because("A longer limit.")
        .movesTo(PolicyFixtures.parse(POLICY.replace("2 weeks", "3 weeks")));

    assertThat(words())
        .containsExactly(
            "Return late | Returns | Hospital | 2 days late | Due 16 March 2026, done 18 March 2026");
    assertThat(summary(driver).exceptions().lastNamed()).isEmpty();
  }

  @Test
  void a_return_that_the_decision_overtook_after_its_date_was_never_sent() {
    notified().does(driver.agencies("hospital"));
    decide("2026-03-20", "none");

    assertThat(items(driver))
        .extracting(ExceptionItem::detail)
        .containsExactly(Detail.RETURN_NOT_SENT);
  }

  /** The return is due on 16 March, and then on the 27th. It stops being owed on the 20th. */
  @ParameterizedTest(name = "more time is given on {0}, and the return is ended by {1}")
  @CsvSource({
    "2026-03-16, none, 0",
    "2026-03-18, none, 1",
    "2026-03-16, stop, 0",
    "2026-03-18, stop, 1",
    "2026-03-16, closing, 0",
    "2026-03-18, closing, 1"
  })
  void a_return_that_was_late_when_given_more_time_stays_missed_once_it_is_no_longer_owed(
      String given, String ending, int missed) {
    notified().does(driver.agencies("hospital"));
    give(given, "2026-03-27");
    assertThat(items(driver)).hasSize(missed);

    if (ending.equals("closing")) {
      driver
          .on("2026-03-20")
          .does(
              new ReturnEvent.ReturnClosed(
                  CaseDriver.REVIEW,
                  "returns",
                  "hospital",
                  Map.of(ReturnEvent.REASON, CaseDriver.text("Invented."))));
    } else {
      decide("2026-03-20", ending);
    }

    assertThat(items(driver))
        .hasSize(missed)
        .allMatch(item -> item.detail() == Detail.RETURN_NOT_SENT && !item.isOwed())
        .allMatch(item -> item.arose().equals(LocalDate.of(2026, 3, 17)));
  }

  @Test
  void a_return_that_was_requested_after_its_date_is_not_late() {
    notified().on("2026-03-17").does(driver.agencies("hospital"));
    assertThat(items(driver)).isEmpty();
    assertThat(returnOf("hospital").status()).isEqualTo(AgencyReturn.Status.OUTSTANDING);
    assertThat(returnOf("hospital").deadline().orElseThrow().message())
        .contains("16 March 2026", "had passed before this agency was asked");

    returned("2026-03-19");
    assertThat(items(driver)).isEmpty();
  }

  @Test
  void the_business_unit_is_asked_to_date_a_return_that_was_requested_after_its_date() {
    notified().on("2026-03-17").does(driver.agencies("hospital"));
    assertThat(chases()).containsExactly("Give Hospital a due date");

    give("2026-03-17", "2026-03-20");
    assertThat(chases()).isEmpty();
  }

  @Test
  void a_return_that_was_requested_in_time_needs_no_date() {
    notified().does(driver.agencies("hospital")).on("2026-03-17");

    assertThat(chases()).isEmpty();
  }

  private List<String> chases() {
    return new CaseTasks(driver.caseFile(), driver.assessment())
        .all().stream().filter(task -> task.kind() == Task.Kind.CHASE).map(Task::name).toList();
  }

  private List<Task> owedReturns() {
    return new CaseSummariser(driver.caseFile(), driver.assessment())
        .summarise("case").tasks().stream().filter(task -> task.step().equals("returns")).toList();
  }

  @Test
  void returns_are_the_business_units_work_until_it_asks_and_a_first_date_is_no_extension() {
    notified().on("2026-03-17");
    assertThat(owedReturns())
        .singleElement()
        .matches(task -> task.owner().isBusinessUnit())
        .matches(task -> task.timing().isBehind(driver.now()));

    driver.does(driver.agencies("hospital"));
    give("2026-03-17", "2026-03-20");
    assertThat(owedReturns())
        .singleElement()
        .matches(task -> task.owner().code().equals("agency:hospital"))
        .matches(task -> !task.timing().isExtended());

    give("2026-03-18", "2026-03-25");
    assertThat(owedReturns().get(0).timing().first()).isEqualTo("2026-03-20");
  }

  @ParameterizedTest(name = "the outcome is sent on {0}")
  @CsvSource({"2026-03-16, 0", "2026-03-17, 1"})
  void a_request_that_outlasts_a_closing_outcome_is_judged_when_the_report_closes_it(
      String sent, int late) {
    String send =
        "send: { duty: Send, who: manager, rule: NS-01, after: [decide], tells: board, even when closed: yes }";
    String report =
        "report: { name: Report, to: board, decided at: decide, sent at: send, sections: { who: { name: Who, shows: agencies } } }";
    CaseDriver closed =
        CaseDriver.of(
                PolicyFixtures.parse(
                    POLICY
                        .replace("\nreviews:", "\noutside: { board: the Board }\nreviews:")
                        .replace(", needed until: decide", "")
                        .replaceFirst("(?m)^( *)notify:", "$1" + send + "\n$0")
                        .replaceFirst("(?m)^( *)steps:", "$1" + report + "\n$0")))
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());
    closed.does(closed.done("notify"), closed.agencies("hospital"));
    closed.does(closed.decides("decide", "stop", Map.of())).on(sent);
    assertThat(items(closed)).hasSize(late);

    closed.attachesReport("send").does(closed.done("send")).on("2026-03-25");

    assertThat(items(closed)).hasSize(late);
  }

  @Test
  void a_late_request_excuses_no_other_agency_and_no_date_that_is_given_afterwards() {
    notified().on("2026-03-16").does(driver.agencies("police"));
    driver.on("2026-03-17").does(driver.agencies("hospital"));
    assertThat(returnOf("police").status()).isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
    assertThat(returnOf("hospital").dueDate()).isEmpty();

    give("2026-03-18", "2026-03-20");
    assertThat(returnOf("hospital").status()).isEqualTo(AgencyReturn.Status.OUTSTANDING);

    driver.on("2026-03-23");
    assertThat(returnOf("hospital").status()).isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
    assertThat(items(driver)).hasSize(2);
  }

  @Test
  void a_date_for_an_agency_that_is_asked_late_leaves_the_step_late() {
    notified().on("2026-03-17").does(driver.agencies("hospital"));
    give("2026-03-17", "2026-03-20");
    returned("2026-03-19");

    assertThat(items(driver)).isEmpty();
    assertThat(driver.step("returns").due())
        .singleElement()
        .matches(due -> due.wasLate() && due.day().orElseThrow().getDayOfMonth() == 16);
  }

  @Test
  void after_a_deferral_only_a_new_agency_needs_its_own_date() {
    notified().does(driver.agencies("police"));
    decide("2026-03-18", "defer");
    driver.on("2026-03-19").does(driver.agencies("hospital"));

    assertThat(driver.step("returns").needingOwnDate()).doesNotContain("police");
    assertThat(returnOf("police").status()).isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
    assertThat(returnOf("hospital").status()).isEqualTo(AgencyReturn.Status.OUTSTANDING);
    assertThat(driver.step("returns").needingOwnDate()).containsExactly("hospital");
  }

  @Test
  void only_the_first_date_of_an_agency_that_is_asked_late_needs_no_authority() {
    Framework policy =
        PolicyFixtures.parse(
            POLICY
                .replace("posts: { ", "posts: { director: { name: Director }, ")
                .replace(
                    "needed until: decide",
                    "needed until: decide, extension: { by: director, rule: NS-01 }"));
    CaseDriver late =
        CaseDriver.of(policy)
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());
    late.does(late.agencies("police")).on("2026-03-17").does(late.agencies("hospital"));
    late.does(dueOn("hospital", "2026-03-20"));

    for (String agency : List.of("police", "hospital")) {
      assertThatThrownBy(() -> late.because("Invented.").does(dueOn(agency, "2026-03-24")))
          .hasMessageContaining("can only be extended by");
    }
  }

  private static JournalEvent dueOn(String agency, String day) {
    return new AgencyEvent.AgenciesAsked(
        CaseDriver.REVIEW,
        "returns",
        Set.of(agency),
        Optional.of(LocalDate.parse(day)),
        false,
        Map.of());
  }

  private AgencyReturn returnOf(String agency) {
    return AgencyReturn.find(driver.assessment(), CaseDriver.REVIEW, "returns", agency)
        .orElseThrow();
  }

  /** The first child's notice is on time. The sibling's, due on 17 March, is given on the 20th. */
  @ParameterizedTest(name = "given as a date: {0}")
  @ValueSource(booleans = {false, true})
  void a_siblings_late_notice_outlasts_their_death_and_the_notice_of_it(boolean asDate) {
    Framework policy =
        PolicyFixtures.parse(
            POLICY
                .replace(
                    "\nreviews:",
                    """

                    facts:
                      aware-on: { name: Known on, takes: date, personal: no }
                      notified-on: { name: Notified on, takes: date, personal: no }
                      died: { name: Died, takes: yes or no, means: whether the subject died }
                    reviews:""")
                .replace(
                    "referral: { rule: NS-01",
                    "referral: { rule: NS-01, facts: [aware-on, notified-on, died]")
                .replace(
                    "remind, within: 1 week, of: referral",
                    "remind, tells: [manager], done by referral: yes, done on: notified-on, within: 1 week, of: aware-on"));
    Value referred = CaseDriver.day("2026-03-02");
    CaseDriver family =
        CaseDriver.of(policy)
            .post("manager")
            .by("manager")
            .refers(
                "local", "police", Map.of("aware-on", referred, "notified-on", referred), Map.of());
    String sibling = "relative-1";
    family
        .on("2026-03-10")
        .does(
            new FamilyEvent.RelativeAdded(sibling, Map.of("name", CaseDriver.text("Mara Reed"))),
            new FamilyEvent.SubjectRecorded(
                sibling, Map.of("aware-on", CaseDriver.day("2026-03-10"))));
    Consumer<String> notifies =
        day ->
            family
                .on(day)
                .does(
                    asDate
                        ? new FamilyEvent.SubjectRecorded(
                            sibling, Map.of("notified-on", CaseDriver.day(day)))
                        : family.done("notify"));
    notifies.accept("2026-03-20");
    List<ExceptionItem.Timing> late = missedLimits(family);
    assertThat(late).singleElement().matches(timing -> timing.due().getDayOfMonth() == 17);

    family
        .on("2026-03-24")
        .does(
            new DeathEntries(policy, family.assessment(), family.journal())
                .record(sibling, Optional.empty(), Optional.empty())
                .toArray(JournalEvent[]::new));
    assertThat(family.step("notify").isDone()).isFalse();
    assertThat(missedLimits(family)).isEqualTo(late);

    notifies.accept("2026-03-25");
    assertThat(family.step("notify").isDone()).isTrue();
    assertThat(missedLimits(family)).isEqualTo(late);
  }

  private static List<ExceptionItem.Timing> missedLimits(CaseDriver driver) {
    return items(driver).stream()
        .filter(item -> item.detail() == Detail.NATIONAL_LIMIT_MISSED)
        .flatMap(item -> item.timing().stream())
        .toList();
  }

  /** The hospital is named, and its request recorded, on the day after returns were due. */
  private static List<ExceptionItem> returnedAfterRequestDated(String day) {
    String request = "request: { duty: Request, who: manager, rule: NS-01, requests: returns }";
    CaseDriver asked =
        CaseDriver.of(
                PolicyFixtures.parse(
                    POLICY.replaceFirst("(?m)^( *)notify:", "$1" + request + "\n$0")))
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());
    asked.does(asked.done("notify")).on("2026-03-17").does(asked.agencies("hospital"));
    asked.reporting(day).does(asked.done("request"));
    asked.reporting("2026-03-17").does(asked.returned("returns", "hospital", "given"));
    return items(asked);
  }

  @Test
  void a_request_that_is_recorded_afterwards_counts_from_its_own_date() {
    assertThat(returnedAfterRequestDated("2026-03-04"))
        .extracting(ExceptionItem::detail)
        .containsExactly(Detail.RETURN_LATE);
    assertThat(returnedAfterRequestDated("2026-03-17")).isEmpty();
  }

  @Test
  void more_time_for_a_return_clears_it_if_it_is_given_in_time() {
    notified().does(driver.agencies("hospital"));
    give("2026-03-16", "2026-03-25");
    returned("2026-03-24");

    assertThat(items(driver)).isEmpty();
  }

  @Test
  void more_time_for_a_return_that_is_already_late_does_not_clear_it() {
    notified().does(driver.agencies("hospital"));
    give("2026-03-17", "2026-03-25");
    returned("2026-03-24");

    assertThat(items(driver)).extracting(ExceptionItem::detail).containsExactly(Detail.RETURN_LATE);
  }

  @Test
  void a_policy_without_returns_or_extensions_does_not_measure_them() {
    CaseDriver other =
        CaseDriver.of(
                PolicyFixtures.parse(
                    POLICY.replaceAll("(?m)^ *(returns|extension):.*\n|, defer: \\{[^}]*}", "")))
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());

    assertThat(summary(other).exceptions().measured())
        .containsExactlyInAnyOrder(Kind.LIMIT_MISSED, Kind.DEPARTURE, Kind.DISAGREEMENT);
  }

  @Test
  void a_late_notification_of_the_case_itself_outlasts_its_sending() {
    CaseDriver mk = MiltonKeynesChildFixture.decided();
    ExceptionItem owed =
        items(mk).stream()
            .filter(item -> item.kind() == Kind.LIMIT_MISSED)
            .findFirst()
            .orElseThrow();
    assertThat(owed.isOwed()).isTrue();

    mk.on("2026-03-18")
        .by("social-worker")
        .does(
            new ProgressEvent.StepDone(
                ReviewType.OF_CASE, owed.step(), Optional.empty(), Optional.empty(), Map.of()));

    assertThat(items(mk))
        .filteredOn(item -> item.kind() == Kind.LIMIT_MISSED)
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.detail()).isEqualTo(Detail.NATIONAL_LIMIT_MISSED);
              assertThat(item.namedFrom()).contains(LocalDate.of(2026, 3, 18));
            });
  }

  @Test
  void an_auditors_challenge_is_owed_until_it_is_answered_and_then_named_with_the_answer() {
    CaseDriver mk = audited("disagree");
    mk.does(
        new ScrutinyEvent.DecisionChallenged(
            CaseDriver.REVIEW,
            "recommendation",
            Optional.of("AUDIT-1"),
            Map.of("text", CaseDriver.text("Invented."))));
    assertThat(disagreements(mk)).singleElement().matches(ExceptionItem::isOwed);

    MiltonKeynesChildFixture.answerChallenge(mk.on("2026-03-20"));

    assertThat(disagreements(mk))
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.detail()).isEqualTo(Detail.SCRUTINEER_CHALLENGE);
              assertThat(item.namedFrom()).contains(LocalDate.of(2026, 3, 20));
              assertThat(ExceptionLine.of(item, FRAMEWORK).note())
                  .isEqualTo("Answer: the decision stands");
            });
  }

  @Test
  void a_challenge_that_is_answered_on_its_own_day_says_so_without_the_answers_words() {
    CaseDriver mk = MiltonKeynesChildFixture.decided().on("2026-03-20");
    mk.by("safeguarding-scrutineer")
        .does(
            mk.answers(
                "scrutineer", "challenges", Map.of("challenge", CaseDriver.text("Invented."))));
    assertThat(ExceptionLine.of(disagreements(mk).get(0), FRAMEWORK).dates())
        .isEqualTo("Awaiting a response");

    MiltonKeynesChildFixture.answerChallenge(mk);

    assertThat(ExceptionLine.of(disagreements(mk).get(0), FRAMEWORK))
        .extracting(ExceptionLine::note, ExceptionLine::dates)
        .containsExactly("Answer: recorded in the case", "Answered 20 March 2026");
  }

  @Test
  void a_live_review_is_statutory_by_its_outcome_and_not_by_its_type() {
    CaseDriver mk =
        MiltonKeynesChildFixture.begun(MiltonKeynesChildFixture.referred(), "tvp", "mkuh")
            .on("2026-03-17");
    mk.does(
        mk.decides(
            "lcrp",
            MiltonKeynesChildFixture.panel(mk),
            "recommendation",
            "cle",
            MiltonKeynesChildFixture.DECISION,
            MiltonKeynesChildFixture.ayes()));
    FullReviews full = new FullReviews(FRAMEWORK);

    assertThat(full.isUnderStatute(summary(mk))).isFalse();
    assertThat(full.isUnderStatute(summary(MiltonKeynesChildFixture.decided()))).isTrue();
  }

  @Test
  void a_stored_disagree_is_counted_but_never_named_and_partly_agree_is_neither() {
    assertThat(disagreements(audited("disagree")))
        .singleElement()
        .matches(item -> item.detail() == Detail.AUDIT_VERDICT && item.namedFrom().isEmpty());
    assertThat(disagreements(audited("partly"))).isEmpty();
  }

  private static CaseDriver audited(String verdict) {
    return MiltonKeynesChildFixture.decided()
        .by("safeguarding-scrutineer")
        .does(
            new ScrutinyAuditEvent.WorksheetFiled(
                "AUDIT-1", Map.of(ScrutinyRules.VERDICT_ID, CaseDriver.choice(verdict))));
  }

  private static List<ExceptionItem> disagreements(CaseDriver driver) {
    return items(driver).stream().filter(item -> item.kind() == Kind.DISAGREEMENT).toList();
  }

  @Test
  void a_decision_without_a_recommended_partner_stands_and_is_not_called_inquorate() {
    assertThat(items(MiltonKeynesChildFixture.decided()))
        .noneMatch(ExceptionsTest::isAboutAttendance);
    CaseDriver mk =
        MiltonKeynesChildFixture.begun(MiltonKeynesChildFixture.referred(), "tvp", "mkuh")
            .on("2026-03-17");
    String meeting = mk.meeting("lcrp", "recommendation", "director-children", "icb-chief-nurse");

    mk.does(
        mk.decides(
            "lcrp",
            meeting,
            "recommendation",
            "lcspr",
            MiltonKeynesChildFixture.DECISION,
            Arrays.copyOf(MiltonKeynesChildFixture.ayes(), 2)));

    assertThat(items(mk))
        .filteredOn(ExceptionsTest::isAboutAttendance)
        .map(item -> ExceptionLine.of(item, FRAMEWORK).title())
        .containsExactly("Decided without the police");
  }

  /** These cases are decided without the strategy meeting's minutes, which is a departure too. */
  private static boolean isAboutAttendance(ExceptionItem item) {
    return item.kind() == Kind.DEPARTURE && item.detail() != Detail.WORK_NOT_DONE;
  }

  /** The council's notice was late, so the Panel's date is 18 March and the policy's the 20th. */
  private static CaseDriver referredLateAndReportedOn(String day) {
    CaseDriver mk = MiltonKeynesChildFixture.decided();
    mk.by("mk-together-team")
        .does(new ReviewEvent.FactsRecorded(Map.of("council-aware", CaseDriver.day("2026-02-25"))));
    mk.on("2026-03-18")
        .by("social-worker")
        .does(
            new ProgressEvent.StepDone(
                ReviewType.OF_CASE,
                "serious-incident-notification",
                Optional.empty(),
                Optional.empty(),
                Map.of()));
    mk.by("safeguarding-scrutineer").does(mk.answers("scrutineer", "agrees", Map.of()));
    mk.on(day)
        .by("mk-together-team")
        .reporting(day)
        .because("Invented.")
        .does(mk.done("national-panel-outcome"));
    return mk.on("2026-06-01");
  }

  @Test
  void a_report_that_misses_the_national_date_after_a_late_referral_is_late() {
    CaseDriver late = referredLateAndReportedOn("2026-03-20");

    assertThat(summary(late).limit().orElseThrow().onTime()).contains(false);
    assertThat(summary(late).limit().flatMap(FirstLimit::met).map(FirstLimit.Met::used))
        .contains(17);
    assertThat(summary(referredLateAndReportedOn("2026-03-18")).limit().flatMap(FirstLimit::onTime))
        .contains(true);
    assertThat(items(late))
        .filteredOn(item -> item.subject().contains("late referral"))
        .singleElement()
        .satisfies(
            item -> {
              assertThat(item.timing().orElseThrow().lateBy()).contains("2 working days");
              assertThat(item.namedFrom()).contains(LocalDate.of(2026, 3, 20));
            });
    assertThat(items(referredLateAndReportedOn("2026-03-18")))
        .noneMatch(item -> item.subject().contains("late referral"));
  }

  @Test
  void a_rule_that_was_set_aside_is_quoted_from_the_policy_without_the_reason() {
    Framework policy =
        PolicyFixtures.parse(
            POLICY.replace(
                "file: { duty: File, who: manager, rule: NS-01,",
                "file: { duty: File, who: manager, after: [notify], rule: NS-02,"
                    + " says: Notify before filing., cites: Handbook,"
                    + " level: refuse unless a reason is given,"));
    CaseDriver early =
        CaseDriver.of(policy)
            .post("manager")
            .by("manager")
            .refers("local", "police", Map.of(), Map.of());

    early.because("Invented.").does(early.done("file"));

    assertThat(items(early))
        .map(item -> ExceptionLine.of(item, policy))
        .map(line -> line.title() + ". " + line.note())
        .containsExactly(
            "A rule was set aside. The rule says: “Notify before filing.”"
                + " It was set aside for the task “File”.");
  }
}
