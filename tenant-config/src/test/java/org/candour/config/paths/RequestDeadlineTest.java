package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.config.UploadContext;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A deadline that counts from the request")
class RequestDeadlineTest {
  private static final String FRAMEWORK =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies:
        council: { name: Council }
        force: { name: Police }
        health: { name: Health }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
      rules:
        - { rule: NS-G-01, says: The handbook applies., cites: "Handbook, Reviews", level: refuse }
      facts:
        serious: { name: It is serious, takes: yes or no, personal: no }
      reviews:
        review:
          name: Review
          concept: rapid review
          rule: NS-G-01
          referral: { rule: NS-G-01, facts: [serious] }
          steps:
            first: { duty: First step, who: manager, rule: NS-G-01, FIRST }
            returns:
              duty: Returns
              who: each involved agency
              rule: NS-G-01
              GUARD
              answers: { given: Given, nil: Nothing held }
              within: 3 weeks
              of: the request
              extension: { by: manager, rule: NS-G-01 }
            last: { duty: Last step, who: manager, after: [returns], rule: NS-G-01 }
      """;

  private static ParsedDraft parse(String first, String guard) {
    return ParsedDraft.of(
        FRAMEWORK.replace("FIRST", first).replace("GUARD", guard), UploadContext.unknown());
  }

  private static CaseDriver referred(String first, String guard) {
    ParsedDraft draft = parse(first, guard);
    assertThat(draft.frameworkErrors()).isEmpty();
    return CaseDriver.of(draft.framework().orElseThrow())
        .post("manager")
        .worksFor("officer", "force")
        .worksFor("nurse", "health")
        .by("manager")
        .does(
            new ReviewEvent.CaseOpened("NS-2026-0001"),
            new ReviewEvent.ReviewOpened(CaseDriver.REVIEW, "review", "council", Map.of()));
  }

  private static CaseDriver referred() {
    return referred("any number of times: yes", "after: [first]");
  }

  private static CaseDriver askedAWeekApart() {
    CaseDriver c = referred();
    c.does(c.done("first")).on("2026-06-01").does(c.agencies("health"));
    return c.on("2026-06-08").does(c.agencies("force", "health"));
  }

  private static List<String> dates(CaseDriver c) {
    return c.step("returns").due().stream()
        .flatMap(due -> due.day().map(day -> due.responsiblePartyName() + " " + day).stream())
        .toList();
  }

  private static JournalEvent extension(String until) {
    return new ProgressEvent.DeadlineExtended(
        CaseDriver.REVIEW,
        "returns",
        "NS-G-01",
        LocalDate.parse(until),
        Map.of("reason", CaseDriver.text("Holidays.")));
  }

  @Test
  void does_not_run_and_cannot_be_extended_until_an_agency_is_asked() {
    CaseDriver c = referred();
    c.does(c.done("first")).on("2026-06-01");
    assertThat(c.step("returns").due())
        .extracting(StepDeadline::state)
        .containsExactly(StepDeadline.State.NOT_YET_RUNNING);
    assertThat(c.refused(extension("2026-07-01"))).contains("No agency has been asked");
  }

  @Test
  void is_each_agencys_own_and_is_not_restarted_by_a_chase_or_a_repeated_step() {
    CaseDriver c = askedAWeekApart().on("2026-06-23");
    c.does(
        c.done("first"),
        new AgencyEvent.AgenciesAsked(
            CaseDriver.REVIEW, "returns", Set.of("health"), Optional.empty(), true, Map.of()));
    assertThat(dates(c)).containsExactly("Police 2026-06-29", "Health 2026-06-22");
    assertThat(c.step("returns").due())
        .extracting(StepDeadline::state)
        .containsExactly(StepDeadline.State.OPEN, StepDeadline.State.OVERDUE);
    assertThat(c.step("returns").due().get(0).message()).contains("8 June", "the agency was asked");
  }

  @Test
  void starts_when_an_earlier_step_is_recorded_for_an_agency_that_was_selected_before() {
    CaseDriver c = referred();
    c.does(c.agencies("force")).on("2026-06-01");
    assertThat(dates(c)).isEmpty();
    c.reporting("2026-03-03").does(c.done("first"));
    assertThat(dates(c)).containsExactly("Police 2026-06-22");
  }

  @Test
  void takes_the_date_of_the_duty_that_sends_the_request() {
    CaseDriver c = referred("requests: returns", "after: [first]");
    c.on("2026-06-01").does(c.agencies("force")).reporting("2026-05-27").does(c.done("first"));
    c.by("manager").does(c.agencies("health"));
    assertThat(dates(c)).containsExactly("Police 2026-06-17", "Health 2026-06-22");
  }

  @Test
  void starts_when_the_returns_come_to_apply() {
    CaseDriver c = referred("task: Begin", "when: { fact: serious }");
    JournalEvent serious = new ReviewEvent.FactsRecorded(Map.of("serious", CaseDriver.yes()));
    c.does(c.agencies("force")).on("2026-06-01").does(serious).on("2026-06-08").does(serious);
    assertThat(dates(c)).containsExactly("Police 2026-06-22");
  }

  @Test
  void is_extended_without_shortening_a_later_agencys() {
    assertThat(dates(askedAWeekApart().does(extension("2026-06-24"))))
        .containsExactly("Police 2026-06-29", "Health 2026-06-24");
  }

  @ParameterizedTest
  @CsvSource({"2026-06-22, MET", "2026-06-23, MET_LATE"})
  void is_met_late_only_if_an_agency_missed_its_own_date(String sent, StepDeadline.State state) {
    CaseDriver c = askedAWeekApart();
    c.on(sent).by("nurse").does(c.returned("returns", "health", "nil"));
    c.on("2026-06-29").by("officer").does(c.returned("returns", "force", "nil"));
    assertThat(c.step("returns").due()).extracting(StepDeadline::state).containsExactly(state);
  }

  @Test
  void is_only_for_a_step_that_agencies_answer() {
    assertThat(parse("within: 2 days, of: the request", "").frameworkErrors())
        .singleElement()
        .asString()
        .contains("each agency answers");
  }
}
