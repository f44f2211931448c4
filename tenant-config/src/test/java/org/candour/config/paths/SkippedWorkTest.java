package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;
import static org.candour.config.paths.CaseDriver.text;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.config.PolicyFixtures;
import org.candour.config.RecordCopy;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.ExceptionItem;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Work that a decision closes before it is done")
class SkippedWorkTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { police: { name: Police }, hospital: { name: Hospital } }
          posts: { manager: { name: Manager, is: business-unit }, chair: { name: Chair } }
          rules: [{ rule: NS-01, says: Cases are reviewed., cites: Handbook, level: remind }]
          bodies:
            panel:
              name: Panel
              rule: NS-01
              seats: { officer: { name: Officer, agency: police }, nurse: { name: Nurse, agency: hospital } }
              chair: not set
              quorum: not set
              decides by: not set
          ladders:
            dispute: { name: Dispute, rule: NS-01, rungs: [{ who: chair }] }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-01
              referral: { rule: NS-01 }
              steps:
                returns: { duty: Agency returns, who: each involved agency, rule: NS-01, answers: { given: Given }, needed until: decide }
                visit: { duty: Visit the school, who: manager, rule: NS-01, needed until: decide }
                write: { duty: Write up the visit, who: manager, after: [visit], rule: NS-01, needed until: decide }
                invite: { duty: Invite practitioners, who: manager, rule: NS-01, for each: practitioner, needed until: decide }
                file: { duty: File, who: manager, rule: NS-01 }
                decide:
                  decision: What next
                  who: manager
                  rule: NS-01
                  options: { none: No review, stop: { name: Stop, closes: yes }, defer: { name: Defer, reopens: returns } }
                  if they disagree: not set
                check: { endorsement: Check, on: decide, who: chair, rule: NS-01, silence means: waits, outcomes: { agreed: { name: Agreed, then: goes on }, back: { name: Back, then: goes back } } }
          """;
  private static final Framework FRAMEWORK = PolicyFixtures.parse(POLICY);
  private static final Map<String, Value> ALL_REASONS = reasons("returns", "visit", "write");

  private CaseDriver driver = referred(FRAMEWORK);

  private static CaseDriver referred(Framework framework) {
    return CaseDriver.of(framework)
        .post("manager", "chair")
        .seat("officer", "police", "panel", "officer")
        .seat("nurse", "hospital", "panel", "nurse")
        .by("manager")
        .refers("local", "police", Map.of(), Map.of())
        .on("2026-03-10");
  }

  private static Map<String, Value> reasons(String... steps) {
    return Stream.of(steps).collect(Collectors.toMap(SkipReason::keyOf, step -> text("Invented.")));
  }

  private long decide(String option, Map<String, Value> answers) {
    return driver.does(driver.decides("decide", option, answers)).journal().size();
  }

  private List<String> labels() {
    return driver.review().steps().stream()
        .flatMap(step -> step.skip().map(skip -> step.step().id() + ": " + skip.label()).stream())
        .toList();
  }

  private List<String> departures() {
    return new CaseSummariser(driver.caseFile(), driver.assessment())
        .summarise("case").reviews().get(0).exceptions().items().stream()
            .filter(item -> item.kind() == ExceptionItem.Kind.DEPARTURE)
            .map(item -> ExceptionLine.of(item, FRAMEWORK))
            .map(line -> line.title() + " | " + line.note() + " | " + line.when())
            .toList();
  }

  private void correct(long entry, String field, Map<String, Value> answers) {
    driver.because("Invented.").does(new Corrected(entry, field, answers));
  }

  @Test
  void is_not_done_and_one_departure_unless_it_has_a_reason() {
    decide("stop", reasons("visit"));

    assertThat(labels())
        .containsExactly("returns: Not done", "visit: Not needed", "write: Not done");
    assertThat(departures())
        .containsExactly(
            "Decided with work not done | Outstanding at the decision: Request agency returns; Write up the visit | 10 March 2026");
    assertThat(driver.step("write").waitsFor().get(0).message()).contains("was not done before");
  }

  @Test
  void is_no_departure_with_every_reason_even_once_they_are_erased() {
    long decision = decide("none", ALL_REASONS);
    JournalEntry entry = driver.journal().get((int) decision - 1);
    Map<String, Value> erased = new HashMap<>(ALL_REASONS);
    erased.replaceAll((key, value) -> new Value.Erased());
    driver.journal().set((int) decision - 1, entry.withEvent(entry.event().withAnswers(erased)));

    assertThat(labels()).hasSize(3).allMatch(label -> label.endsWith("Not needed"));
    assertThat(departures()).isEmpty();
  }

  @Test
  void leaves_out_a_requested_return_and_an_empty_list_but_not_a_person_who_was_listed() {
    driver.does(driver.agencies("hospital"), driver.done("visit"), driver.done("write"));
    correct(decide("none", Map.of()), Corrected.WITHDRAWN, Map.of());
    assertThat(((DecisionEvent) driver.journal().get(6).event()).skipped()).isEmpty();

    driver
        .by("manager")
        .does(
            new ContactEvent.ContactDetailsRecorded(
                "practitioner-1", Map.of("name", text("Invented Teacher"))));
    decide("none", Map.of());
    assertThat(labels()).containsExactly("invite: Not done");
  }

  @Test
  void a_stored_decision_gains_no_exception() {
    driver.storedWithGaps(driver.decides("decide", "none", Map.of()));

    assertThat(driver.step("visit").overtaken()).isTrue();
    assertThat(labels()).isEmpty();
    assertThat(departures()).isEmpty();
  }

  @Test
  void a_decision_from_before_a_review_was_added_skips_nothing() {
    JournalEntry opened = driver.journal().get(2);
    EntryFlag outside = new EntryFlag(EntryFlag.Kind.OUTSIDE, Optional.empty(), "");
    driver
        .journal()
        .set(
            2,
            new JournalEntry(
                opened.subject(),
                opened.sequence(),
                RecordCopy.with(opened.metadata(), "recorded", driver.now()),
                opened.event(),
                new Verdict(true, List.of(outside), Map.of())));

    driver.reporting("2026-03-05");
    long past = decide("none", Map.of());
    assertThat(departures()).isEmpty();

    driver.by("manager");
    correct(past, Corrected.WITHDRAWN, Map.of());
    decide("none", Map.of());
    assertThat(departures()).hasSize(1);
  }

  @Test
  void a_deferral_closes_nothing() {
    decide("defer", reasons("visit"));

    assertThat(driver.step("visit").state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(departures()).isEmpty();
  }

  @Test
  void a_decision_that_is_made_again_adds_no_second_departure_for_the_same_work() {
    decide("none", Map.of());
    driver.on("2026-03-11").by("chair").does(driver.answers("check", "back", Map.of()));
    assertThat(labels()).isEmpty();

    driver.on("2026-03-12").by("manager");
    decide("none", reasons("visit"));

    assertThat(labels()).contains("visit: Not needed", "write: Not done");
    assertThat(departures()).singleElement().asString().endsWith("10 March 2026");
  }

  @Test
  void a_correction_can_give_a_reason_and_a_withdrawal_reopens_the_work() {
    long decision = decide("none", reasons("returns"));

    correct(decision, SkipReason.keyOf("visit"), reasons("visit"));
    assertThat(labels()).contains("visit: Not needed");
    assertThat(departures()).singleElement().asString().contains(": Write up the visit |");
    assertThat(
            driver.refused(new Corrected(decision, SkipReason.keyOf("invite"), reasons("invite"))))
        .contains("has no answer");

    correct(decision, Corrected.WITHDRAWN, Map.of());
    assertThat(labels()).isEmpty();
    assertThat(departures()).isEmpty();
  }

  @Test
  void work_that_is_recorded_afterwards_clears_the_departure_only_if_it_came_first() {
    decide("none", reasons("returns"));

    driver.on("2026-03-20").reporting("2026-03-05").does(driver.done("visit"));
    driver.by("manager").does(driver.done("write"));

    assertThat(labels()).containsExactly("returns: Not needed");
    assertThat(departures()).singleElement().asString().contains(": Write up the visit |");
  }

  @Test
  void a_reason_must_be_words_about_a_step_that_the_decision_closes() {
    for (Value none : List.of(new Value.NotKnown(), text(" "))) {
      assertThat(
              driver.refused(
                  driver.decides("decide", "none", Map.of(SkipReason.keyOf("visit"), none))))
          .contains("Enter in words why “Visit the school” was not needed.");
    }
    assertThat(driver.refused(driver.decides("decide", "none", reasons("file"))))
        .contains("no question called");
    Map<String, Value> endless = Map.of(SkipReason.keyOf("visit"), text("a".repeat(100_000)));
    assertThat(driver.refused(driver.decides("decide", "none", endless))).contains("characters");
  }

  @Test
  void a_settlement_is_a_decision_too() {
    driver =
        referred(
            PolicyFixtures.parse(
                POLICY.replace("if they disagree: not set", "if they disagree: dispute")));
    driver.does(
        new DecisionEvent.DisagreementRaised(
            REVIEW, "decide", Map.of("reason", text("Split.")), Optional.empty()));
    assertThat(departures()).isEmpty();

    driver
        .by("chair")
        .does(
            new DecisionEvent.DisagreementSettled(
                REVIEW, "decide", "none", reasons("visit"), Optional.empty(), Optional.empty()));

    assertThat(labels()).contains("visit: Not needed", "write: Not done");
    assertThat(departures()).hasSize(1);
  }

  @Test
  void without_a_meeting_any_member_in_favour_can_give_the_reason() {
    driver =
        referred(
            PolicyFixtures.parse(
                POLICY.replace(
                    "What next\n        who: manager",
                    "What next\n        who: panel\n        without a meeting: yes")));
    driver.by("officer").does(response(reasons("visit")));
    MemberAgreed last = response(reasons("returns"));
    JournalEvent decision =
        MemberResponses.completedBy(
                last, new PersonId("nurse"), driver.caseFile(), driver.assessment())
            .get(0);

    driver.by("nurse").does(last, decision);

    assertThat(labels())
        .containsExactly("returns: Not needed", "visit: Not needed", "write: Not done");
    assertThat(departures()).hasSize(1);
  }

  private static MemberAgreed response(Map<String, Value> answers) {
    return new MemberAgreed(
        REVIEW, "decide", MemberAgreed.Act.DECIDE, "none", Optional.empty(), answers);
  }
}
