package org.candour.web.meetings.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.inOrder;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewFixture;
import org.candour.config.BundledFrameworks;
import org.candour.domain.body.Actor;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.Proposal;
import org.candour.web.CasePageFixture;
import org.candour.web.RecordCopy;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.sitting.MeetingPages;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
class DecisionAtMeetingTest {
  /** Its decision still asks the questions that are filled in from the record. */
  private static final Framework VERSION_4 =
      BundledFrameworks.framework(new PartnershipId("kent"), 4);

  private static final CasePageFixture ADVANCED =
      CasePageFixture.of(VERSION_4, VERSION_4.pathway("rapid-review").orElseThrow())
          .orElseThrow()
          .advance();

  private final CasePageFixture kent = ADVANCED.copy();
  private final MeetingView meeting =
      kent.meeting((Step.Decision) kent.type.step("decision").orElseThrow());
  private final MultivaluedMap<String, String> fields =
      new MultivaluedHashMap<>(Map.of("option", "lcspr"));

  private DecisionForm form() {
    return DecisionForm.of(
            meeting, meeting.status().items().get(0), kent.view(), CasePageFixture.NOW)
        .orElseThrow();
  }

  private FormData data() {
    return new FormData(fields);
  }

  private DecisionPage page() {
    return form().model(new FormView(data(), List.of(), ""));
  }

  private String votesError() {
    return FieldError.messageFor("votes", form().checkSitting(data()));
  }

  @Test
  void takes_those_who_did_not_disagree_to_have_agreed() {
    List<Option> voters = page().votes().voters();
    assertThat(votesError()).isEmpty();
    assertThat(form().command(data()).votes())
        .hasSameSizeAs(voters)
        .allMatch(vote -> vote.ballot() == Ballot.AYE);

    fields.putSingle("dissent", voters.get(0).id());
    assertThat(votesError())
        .contains(voters.get(0).label() + " disagreed", "Record a disagreement");
  }

  @Test
  void warns_of_an_open_question_to_an_agency_and_still_allows_the_decision() {
    assertThat(MeetingPages.html(kent, meeting, CasePageFixture.NOW, data()))
        .doesNotContain("Waiting for agencies");

    String returns =
        kent.type.steps().stream().filter(kent.type::asksForReturn).findFirst().orElseThrow().id();
    kent.with(
        new QuestionEvent.QuestionAsked(
            "review-1",
            returns,
            kent.framework.knownAgencies().iterator().next(),
            LocalDate.of(2026, 3, 20),
            QuestionEvent.Cause.PERSON,
            Map.of(QuestionEvent.QuestionAsked.TEXT, new Value.Text("Who rang?"))));
    assertThat(MeetingPages.html(kent, meeting, CasePageFixture.NOW, data()))
        .contains("Waiting for agencies", "is still open (due 20 March 2026).");
    assertThat(page().readiness().refused()).isEmpty();
  }

  @Test
  void says_what_a_tick_does_and_then_leads_with_the_disagreement() {
    assertThat(MeetingPages.html(kent, meeting, CasePageFixture.NOW, data()))
        .contains("Everyone must agree. If you tick anyone, select Record a disagreement.")
        .containsPattern(inOrder("value=\"decide\"", "value=\"disagree\""));

    fields.putSingle("dissent", page().votes().voters().get(0).id());
    assertThat(MeetingPages.html(kent, meeting, CasePageFixture.NOW, data()))
        .containsOnlyOnce("value=\"disagree\"")
        .containsPattern(inOrder("value=\"disagree\"", "value=\"decide\""));
  }

  @Test
  void sends_an_incomplete_proposal_with_a_disagreement_but_no_votes_without_its_outcome() {
    fields.putSingle("dissent", page().votes().voters().get(0).id());
    fields.putSingle("reason", "Too soon.");
    fields.putSingle("answer-reasons", "It was serious.");

    assertThat(form().checkDisagreement(data())).isEmpty();
    AgendaCommand.DisagreeOnItem command =
        (AgendaCommand.DisagreeOnItem) form().disagreement(data());
    assertThat(command.option()).contains("lcspr");
    assertThat(command.answers()).isEqualTo(Map.of("reasons", new Value.Text("It was serious.")));
    assertThat(FieldError.messageFor("option", form().checkDisagreement(data().with("option", ""))))
        .isEqualTo("Select the outcome that was proposed");
  }

  @Test
  void asks_again_only_if_someone_who_disagreed_is_no_longer_present() {
    assertThat(FieldError.messageFor("votes", form().checkAnswers(data()))).isEmpty();

    fields.putSingle("dissent", "someone-who-left");
    assertThat(FieldError.messageFor("votes", form().checkAnswers(data())))
        .startsWith("The attendance has changed");
  }

  @Test
  void puts_the_criteria_first_and_the_reasons_before_the_other_questions() {
    assertThat(page().questions().criteria()).isNotEmpty().allMatch(Question::isYesOrNo);
    assertThat(page().questions().others().get(0).question().name()).isEqualTo("answer-reasons");
  }

  @Test
  void asks_only_the_criteria_and_three_questions_under_kents_current_version() {
    CasePageFixture current = CasePageFixture.rapidReview().advance();
    MeetingView held = current.meeting((Step.Decision) current.type.step("decision").orElseThrow());

    DecisionPage.Questions questions =
        DecisionForm.of(held, held.status().items().get(0), current.view(), CasePageFixture.NOW)
            .orElseThrow()
            .model(new FormView(data(), List.of(), ""))
            .questions();

    assertThat(questions.criteria()).hasSize(8);
    assertThat(questions.others())
        .extracting(asked -> asked.question().name())
        .containsExactly("answer-reasons", "answer-other-reviews", "answer-national-review");
  }

  @Test
  void refreshes_an_answer_from_the_record_unless_it_was_edited() {
    FormData stale =
        data().with("answer-who-decided", "Ann").with("suggested-answer-who-decided", "Ann");

    assertThat(form().withSuggestions(stale).text("answer-who-decided"))
        .contains(page().votes().voters().get(0).label());
    assertThat(
            form()
                .withSuggestions(stale.with("answer-who-decided", "Bea"))
                .text("answer-who-decided"))
        .isEqualTo("Bea");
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

    FormData filled = form().withSuggestions(data());

    assertThat(filled.text("answer-agencies-involved"))
        .contains("Made the referral", "Attended the meeting");
    assertThat(filled.text("answer-agencies-involved") + filled.text("answer-agencies-missing"))
        .contains("Nil return", "Return not received")
        .doesNotContain("Sent a return");
    assertThat(filled.text("answer-who-decided")).contains(page().votes().voters().get(0).label());
    assertThat(filled.text("answer-reasons")).isEmpty();
  }

  @Test
  void waits_for_every_voter_to_declare_their_interests() {
    PersonId voter = meeting.status().items().get(0).sitting().present().get(0).person();
    MeetingView.CaseLabel label = meeting.cases().get("case");
    MeetingView undeclared =
        MeetingViewFixture.about(
            RecordCopy.with(meeting, "names", Map.of(voter.value(), "Amara Cole")),
            RecordCopy.with(label, "undeclared", List.of(voter)));
    DecisionForm form =
        DecisionForm.of(
                undeclared, meeting.status().items().get(0), kent.view(), CasePageFixture.NOW)
            .orElseThrow();
    assertThat(FieldError.messageFor("declared", form.checkSitting(data())))
        .startsWith("Amara Cole must declare any interests");
  }

  @Test
  void gives_a_missing_quorum_with_the_mistakes_in_the_answers() {
    Framework policy = BundledFrameworks.framework(new PartnershipId("dudley"));
    CasePageFixture dudley =
        CasePageFixture.of(policy, policy.pathway("child-rapid-review").orElseThrow())
            .orElseThrow()
            .advance();
    MeetingView held =
        dudley.meeting((Step.Decision) dudley.type.step("rapid-review").orElseThrow());
    ItemStanding item = held.status().items().get(0);
    ItemStanding alone = attendedBy(item, item.sitting().present().subList(0, 1));
    DecisionForm inquorate =
        DecisionForm.of(held, alone, dudley.view(), CasePageFixture.NOW).orElseThrow();

    assertThat(inquorate.checkQuorum(FormData.empty()))
        .extracting(error -> error.reason().rule())
        .containsExactly("DU-C-01");
    assertThat(inquorate.checkQuorum(FormData.empty()).get(0).reason())
        .satisfies(
            reason ->
                assertThat(reason.message())
                    .startsWith(
                        "Rapid Review meeting is not quorate. There is no representative from")
                    .doesNotContain(":"))
        .satisfies(reason -> assertThat(reason.remedy()).doesNotContain("members"));
    assertThat(form().checkQuorum(FormData.empty())).as("where none is set").isEmpty();
  }

  @Test
  void says_once_that_it_was_refused_for_its_quorum_and_folds_four_things_at_most() {
    Framework policy = BundledFrameworks.framework(new PartnershipId("dudley"));
    CasePageFixture dudley =
        CasePageFixture.of(policy, policy.pathway("child-rapid-review").orElseThrow())
            .orElseThrow()
            .advance();
    MeetingView held =
        dudley.meeting((Step.Decision) dudley.type.step("rapid-review").orElseThrow());
    Instant now = CasePageFixture.NOW;
    List<FieldError> errors =
        DecisionForm.of(held, held.status().items().get(0), dudley.view(), now)
            .orElseThrow()
            .checkQuorum(FormData.empty());

    Element before =
        Jsoup.parse(MeetingPages.html(dudley, held, now, FormData.empty())).expectFirst("main");
    Element after =
        Jsoup.parse(MeetingPages.refused(dudley, held, now, errors)).expectFirst("main");

    assertThat(before.text()).contains("Not quorate for item 1", "DU-C-01", "Report what happened");
    assertThat(before.select(".cd-meeting details")).hasSizeLessThanOrEqualTo(4);
    assertThat(after.text().toLowerCase(Locale.ROOT))
        .containsOnlyOnce("not quorate")
        .contains("not present");
  }

  @Test
  void needs_a_chair_where_the_policy_names_one() {
    assertThat(FieldError.messageFor("chair", form().checkSitting(data())))
        .startsWith("Record who is chairing");
  }

  @Test
  void offers_no_vote_to_a_second_holder_of_a_seat_and_says_so() {
    ItemStanding item = meeting.status().items().get(0);
    Attendee first =
        item.sitting().present().stream()
            .filter(a -> a.terms().votes() && a.terms().places() == 1)
            .findFirst()
            .orElseThrow();
    List<Attendee> present = new ArrayList<>(item.sitting().present());
    present.add(
        RecordCopy.with(
            RecordCopy.with(first, "person", new PersonId("second")), "shownAs", "Sam Second"));
    DecisionForm form =
        DecisionForm.of(meeting, attendedBy(item, present), kent.view(), CasePageFixture.NOW)
            .orElseThrow();

    assertThat(form.command(data()).votes())
        .extracting(vote -> vote.person().value())
        .contains(first.person().value())
        .doesNotContain("second");
    assertThat(FieldError.messageFor("votes", form.checkSitting(data()))).isEmpty();
    assertThat(form.model(FormView.empty()).votes().withoutVote())
        .contains("Sam Second is attending for a place that is already filled.");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void offers_only_votes_that_the_voting_rule_accepts(CasePageFixture scenes) {
    Facts facts = scenes.view().assessment().facts();
    for (Step.Decision step : scenes.decidedByBodies()) {
      MeetingView held = scenes.meeting(step);
      ItemStanding item = held.status().items().get(0);
      List<Attendee> present = item.sitting().present();
      present.forEach(a -> fields.putSingle("vote-" + a.person().value(), "AYE"));
      Optional<String> business = step.businessIn(facts);
      Constitution rules = scenes.framework.bodies().get(held.status().body()).on(business);
      List<Vote> votes =
          new BallotFields(held, item, business, facts, new FormData(fields)).votes();

      assertThat(
              rules
                  .voting()
                  .evaluate(
                      new Poll(
                          rules.body().seatsFor(facts),
                          present,
                          votes,
                          Optional.empty(),
                          Optional.empty(),
                          Facts.none()))
                  .refused())
          .isEmpty();
    }
  }

  private static ItemStanding attendedBy(ItemStanding item, List<Attendee> present) {
    Sitting was = item.sitting();
    return RecordCopy.with(item, "sitting", RecordCopy.with(was, "present", present));
  }

  @Test
  void flags_a_decision_made_wholly_online_as_a_fact() {
    Proposal proposal =
        new Proposal(
            List.of(
                new DecisionEvent.DecisionMade(
                    "review-1",
                    "decision",
                    "lcspr",
                    Map.of(),
                    Optional.of(meeting.status().items().get(0).sitting()),
                    Optional.empty())),
            new AtInstant(CasePageFixture.NOW),
            CasePageFixture.NOW,
            new Actor(kent.caller().user().person(), "Business unit"),
            EntryBasis.REPORT,
            Optional.empty());

    assertThat(Engine.validate(kent.caseFile(), proposal).toString())
        .contains(
            "“Rapid review decision” was recorded at a meeting that no member attended in person.");
  }
}
