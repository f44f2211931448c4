package org.candour.web.meetings.decision;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewFixture;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.junit.jupiter.api.Test;

class DecisionAtMeetingTest {
  private final CasePageFixture kent =
      CasePageFixture.withStep("kent", "agency-summaries").advance();
  private final MeetingView meeting =
      kent.meeting((Step.Decision) kent.type.step("decision").orElseThrow());
  private final MultivaluedMap<String, String> fields =
      new MultivaluedHashMap<>(Map.of("option", "lcspr"));

  private DecisionForm form() {
    return DecisionForm.of(
            meeting,
            meeting.status().items().get(0),
            kent.view(),
            kent.caller(),
            new FormData(fields))
        .orElseThrow();
  }

  private String votesError() {
    return FieldError.messageFor("votes", form().errors());
  }

  @Test
  void names_the_people_whose_votes_stop_the_decision() {
    List<DecisionPage.Ballot> ballots = form().page(List.of()).ballots();
    assertThat(votesError()).startsWith("Select how").contains(ballots.get(0).label());

    ballots.forEach(ballot -> fields.putSingle(ballot.name(), "AYE"));
    assertThat(votesError()).isEmpty();

    fields.putSingle(ballots.get(0).name(), "NO");
    assertThat(votesError()).contains(ballots.get(0).label() + " voted against");

    fields.putSingle(ballots.get(0).name(), "ABSTAIN");
    assertThat(votesError()).contains(ballots.get(0).label() + " abstained");
  }

  @Test
  void needs_no_votes_for_a_decision_that_is_reported_afterwards() {
    fields.putSingle("basis", "report");
    assertThat(votesError()).isEmpty();
  }

  @Test
  void fills_in_who_took_part_from_the_record() {
    String agency =
        kent.view()
            .assessment()
            .reviews()
            .get(0)
            .step("agency-summaries")
            .orElseThrow()
            .agencies()
            .iterator()
            .next();
    kent.reported(
        new ProgressEvent.StepDone(
            "review-1",
            "agency-summaries",
            Optional.of(agency),
            Optional.of("nothing-held"),
            Map.of()));

    FormData filled = form().prefilled().formData();

    assertThat(filled.text("answer-agencies-involved"))
        .contains("Made the referral", "Attended the meeting");
    assertThat(filled.text("answer-agencies-involved") + filled.text("answer-agencies-missing"))
        .contains("Nil return", "No return received")
        .doesNotContain("Sent a return");
    assertThat(filled.text("answer-who-decided"))
        .contains(form().page(List.of()).ballots().get(0).label());
    assertThat(filled.text("answer-reasons")).isEmpty();
  }

  @Test
  void waits_for_every_voter_to_declare_their_interests() {
    PersonId voter = meeting.status().items().get(0).sitting().present().get(0).person();
    MeetingView.CaseLabel label = meeting.cases().get("case");
    MeetingView undeclared =
        MeetingViewFixture.of(
            meeting.caller(),
            meeting.framework(),
            meeting.status(),
            meeting.seats(),
            meeting.maySit(),
            Map.of(
                "case",
                new MeetingView.CaseLabel(
                    kent.view().reference(),
                    label.title(),
                    label.options(),
                    label.stepName(),
                    true,
                    List.of(),
                    List.of(voter))),
            Map.of(voter.value(), "Amara Cole"),
            meeting.history(),
            meeting.tag(),
            meeting.agenda(),
            Optional.empty(),
            false,
            Map.of());
    DecisionForm form =
        DecisionForm.of(
                undeclared,
                meeting.status().items().get(0),
                kent.view(),
                kent.caller(),
                new FormData(fields))
            .orElseThrow();
    assertThat(FieldError.messageFor("votes", form.errors()))
        .startsWith("Amara Cole must declare any interests");
  }

  @Test
  void needs_a_chair_where_the_policy_names_one() {
    assertThat(FieldError.messageFor("", form().errors())).startsWith("Record who is chairing");
    assertThat(form().page(List.of()).outstanding())
        .singleElement()
        .asString()
        .contains("chairing");
    fields.putSingle("basis", "report");
    assertThat(FieldError.messageFor("", form().errors())).isEmpty();
  }
}
