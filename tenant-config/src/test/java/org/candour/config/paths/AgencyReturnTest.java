package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.PendingTask;
import org.candour.engine.protections.RestrictedContent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An agency's return")
class AgencyReturnTest {
  private static final String SECRET = "An informant told us.";
  private static final String FRAMEWORK =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies:
        council: { name: Northshire Council }
        force: { name: Northshire Constabulary }
      posts:
        manager: { name: Manager, agency: council, is: business-unit }
        director: { name: Director, agency: council }
        chair: { name: Chair, agency: council }
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          referral: { rule: NS-G-01 }
          steps:
            request: { duty: Returns requested, who: manager, rule: NS-G-01, requests: returns, needed until: decide }
            returns:
              duty: Returns sent
              needed until: decide
              after: [request]
              who: each involved agency
              rule: NS-G-01
              answers: { return: Return, nil: Nil return }
              asks:
                contact: { name: What contact did you have, takes: text }
                source: { name: How do you know, takes: text }
              within: 5 working days
              of: referral
            decide:
              decision: Whether there is to be a review
              who: director
              rule: NS-G-01
              options: { review: A review, none: No review }
              if they disagree: not set
            report: { duty: Report sent, who: manager, after: [decide, returns], rule: NS-G-01 }
            accept:
              decision: Whether the report is accepted
              who: chair
              after: [report]
              rule: NS-G-01
              options: { accepted: Accepted, rejected: Rejected }
              if they disagree: not set
      """;

  /** Referred on Monday 2 March 2026, so returns are due on the 9th. */
  private static CaseDriver named() {

    CaseDriver c =
        CaseDriver.of(PolicyFixtures.parse(FRAMEWORK)).post("manager", "director", "chair");
    c.worksFor("officer", "force").by("manager").refers("appraisal", "council", Map.of(), Map.of());
    return c.does(c.agencies("force"));
  }

  private static CaseDriver requested() {
    CaseDriver c = named();
    return c.does(c.done("request"));
  }

  private static CaseDriver decided(CaseDriver c) {
    return c.by("director").does(c.decides("decide", "review", Map.of()));
  }

  private static AgencyReturn.Status status(CaseDriver c) {
    return AgencyReturn.statusOf(c.step("returns"), "force");
  }

  private static boolean takesMore(CaseDriver c) {
    return c.assessment()
        .review(CaseDriver.REVIEW)
        .orElseThrow()
        .takesMoreAgencies(c.step("returns"));
  }

  private static JournalEvent close(String reason) {
    return new ReturnEvent.ReturnClosed(
        CaseDriver.REVIEW, "returns", "force", Map.of(ReturnEvent.REASON, CaseDriver.text(reason)));
  }

  private static JournalEvent restrict(String... questions) {
    return new ReturnEvent.ReturnRestricted(
        CaseDriver.REVIEW, "returns", "force", Set.of(questions), Set.of());
  }

  private static CaseDriver sent(CaseDriver c) {
    return c.by("officer")
        .does(
            c.returns(
                "returns",
                "force",
                Map.of(
                    "contact", CaseDriver.text("Two visits."), "source", CaseDriver.text(SECRET))));
  }

  private static String readBy(CaseDriver c, String person) {
    return List.copyOf(
            AccessEngine.visibleTo(c.caseFile(), c.assessment(), new PersonId(person)).journal())
        .toString();
  }

  @Test
  void is_not_received_once_it_is_past_its_date() {
    assertThat(status(requested().on("2026-03-09"))).isEqualTo(AgencyReturn.Status.OUTSTANDING);
    assertThat(status(requested().on("2026-03-10"))).isEqualTo(AgencyReturn.Status.NOT_RECEIVED);
  }

  @Test
  void closes_at_the_decision_if_no_report_could_use_it_but_can_still_be_sent() {
    CaseDriver c = decided(requested());

    assertThat(status(c)).isEqualTo(AgencyReturn.Status.CLOSED);
    assertThat(PendingTask.in(c.assessment()))
        .extracting(PendingTask::step)
        .contains("report")
        .doesNotContain("returns");

    assertThat(status(sent(c))).isEqualTo(AgencyReturn.Status.RECEIVED);
  }

  @Test
  void is_not_missed_by_an_agency_that_was_first_named_after_it_had_closed() {
    CaseDriver answered = decided(sent(requested())).by("manager");
    CaseDriver silent = decided(requested()).by("manager");

    assertThat(takesMore(sent(requested()))).isTrue();
    assertThat(takesMore(answered)).isFalse();
    answered.does(answered.agencies("council"));

    silent.does(silent.agencies("council", "force"));

    assertThat(answered.step("returns").agencies()).containsExactly("force");
    assertThat(answered.step("returns").state()).isEqualTo(StepStatus.State.MET);
    assertThat(silent.step("returns").agencies()).containsExactly("force");
    assertThat(status(silent)).isEqualTo(AgencyReturn.Status.CLOSED);
  }

  @Test
  void is_not_owed_after_the_decision_if_the_request_never_went_out() {
    assertThat(status(decided(named())).isOwed()).isFalse();
  }

  @Test
  void is_closed_only_by_the_business_unit_with_a_reason_and_stays_missed() {
    CaseDriver c = requested().on("2026-03-16");
    assertThat(c.by("officer").refused(close("Busy."))).contains("Only the business unit");
    assertThat(c.by("manager").refused(close(" "))).contains("Enter why");

    c.does(close("The records were lost."));

    assertThat(status(c)).isEqualTo(AgencyReturn.Status.CLOSED);
    assertThat(PendingTask.in(c.assessment()))
        .extracting(PendingTask::step)
        .doesNotContain("returns");
    assertThat(c.step("returns").owedBy(Optional.of("force")).due())
        .extracting(StepDeadline::state)
        .containsExactly(StepDeadline.State.MISSED);
    assertThat(status(sent(c))).isEqualTo(AgencyReturn.Status.RECEIVED);
  }

  @Test
  void shows_a_restricted_answer_and_its_corrections_only_to_those_who_decide_on_it() {
    CaseDriver c = sent(requested().by("officer").does(restrict("source")));
    c.does(
        new CorrectionEvent.Corrected(
            c.journal().size(), "source", Map.of("source", CaseDriver.text(SECRET + " Twice."))));
    decided(c).by("manager").does(c.done("report"));

    assertThat(List.of("manager", "director", "officer"))
        .allSatisfy(person -> assertThat(readBy(c, person)).contains(SECRET));
    assertThat(readBy(c, "chair")).contains("Two visits.").doesNotContain(SECRET);
    assertThat(List.copyOf(RestrictedContent.in(c.journal()).removeFrom(c.journal())).toString())
        .contains("Two visits.")
        .doesNotContain(SECRET);

    assertThat(c.by("director").refused(restrict())).contains("Only the agency");
    assertThat(readBy(c.by("officer").does(restrict()), "chair")).contains(SECRET);
  }
}
