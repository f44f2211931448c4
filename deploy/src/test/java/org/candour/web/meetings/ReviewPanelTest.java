package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.refusal;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.access.PaperAccessPolicy;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.StepRow;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A review's own panel")
class ReviewPanelTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final TenantUser GRACE = Values.user("mk-together", "grace-adeyemi");
  private static final TenantUser CHAIR = Values.user("mk-together", "joanne-tranter");
  private static final TenantUser SPECIALIST = Values.user("mk-together", "petra-wynne");
  private static final TenantUser REVIEWER = Values.user("mk-together", "miriam-aldous");
  private static final String PANEL = "dhr-panel";
  private static final String DUTY = "panel-meets";

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("mk-together");
  private final String reference = demo.runScript(MK, "review-panel");
  private final AgendaCommand.ListItem item = new AgendaCommand.ListItem(reference, REVIEW, DUTY);

  ReviewPanelTest() {
    demo.appoint(GRACE, CHAIR.person(), "bucks-fire", new HoldsPost("dasp-chair"), today());
  }

  private LocalDate today() {
    return demo.clock.today();
  }

  private String book(int daysAhead) {
    Instant start = demo.clock.instant().plus(Duration.ofDays(daysAhead));
    return demo.book(GRACE, PANEL, new AtInstant(start), item);
  }

  private org.jsoup.nodes.Document meetingsTab() {
    CaseView view = demo.view(GRACE, reference);
    CaseMeetingsPage page =
        CaseMeetingsPage.of(
            view,
            link ->
                demo.packs.status(GRACE, new PackTarget.OfMeeting(link.body(), link.meeting())));
    return Jsoup.parse(
        RenderedPages.render("meetings/case.vm", CaseHeader.subpage(view, "Meetings"), page));
  }

  private String sendPack(String meeting) {
    var target = new PackTarget.OfMeeting(PANEL, meeting);
    done(demo.packs.send(GRACE, target, new PackCommand.SendPack(Map.of()), NOW));
    demo.packPdfs.run("node", true);
    PackView pack = demo.packs.view(CHAIR, target, 1).orElseThrow();
    assertThat(pack.readable()).isTrue();
    return pack.cover() + " " + pack.parts();
  }

  private MinutesView minutes(TenantUser user, String meeting, MinutesCommand command) {
    return done(demo.casework.minutes().execute(user, PANEL, meeting, command, NOW));
  }

  /** Holds the meeting, which agrees one action, and returns its confirmed minutes. */
  private String hold(String meeting, String action) {
    demo.atMeeting(GRACE, PANEL, meeting, arrival(CHAIR.person()));
    demo.atMeeting(GRACE, PANEL, meeting, new AttendanceCommand.TakeChair(CHAIR.person()));
    var agreed =
        new ActionCommand.AgreeActions.Agreed(
            action,
            "tvp",
            Optional.empty(),
            today().plusDays(30),
            Optional.of("The panel has read it."),
            Optional.empty());
    demo.onCase(
        GRACE,
        reference,
        new ActionCommand.AgreeActions(
            REVIEW, Optional.empty(), Optional.empty(), Optional.empty(), List.of(agreed)));
    MinutesView sent = minutes(GRACE, meeting, new MinutesCommand.SendMinutes(Optional.empty()));
    var confirm = new MinutesCommand.AnswerMinutes(sent.sent().orElseThrow().sequence(), true, "");
    MinutesView confirmed = minutes(CHAIR, meeting, confirm);
    assertThat(confirmed.confirmed()).isEqualTo(1);
    return confirmed.parts().toString();
  }

  @Test
  void meets_twice_and_each_meeting_has_its_own_pack_minutes_and_actions() {
    String booking = "a[href$=" + DUTY + "/plan-meeting]";
    assertThat(demo.casework.cases().view(CHAIR, reference)).isEmpty();

    for (String action : List.of("Send the call logs", "Check the risk assessments")) {
      assertThat(meetingsTab().select(".cd-card:has(" + booking + ")").text())
          .contains(
              "Domestic homicide review panel", "as often as it needs to", "Book the meeting");
      String meeting = book(7);
      assertThat(meetingsTab().select(booking).text()).startsWith("Book another meeting");
      assertThat(sendPack(meeting))
          .contains("Review panel meeting", "For discussion", "Joanne was found dead at home.")
          .doesNotContain("For decision", "To decide", "asked to choose");
      demo.waitDays(7);

      String minutes = hold(meeting, action);

      assertThat(minutes).contains(action, "For discussion.").doesNotContain("No decision was rec");
      assertThat(minutes.contains("Send the call logs")).isEqualTo(action.startsWith("Send"));
      demo.waitDays(1);
    }

    CaseView view = demo.view(GRACE, reference);
    assertThat(view.assessment().plan().actions()).hasSize(2);
    assertThat(view.history())
        .filteredOn(
            entry -> entry.event() instanceof ProgressEvent.StepDone met && met.step().equals(DUTY))
        .extracting(entry -> entry.metadata().happened().day())
        .containsExactly(today().minusDays(9), today().minusDays(1));
  }

  private void commission(CommissionCommand command) {
    done(demo.casework.commissions().execute(GRACE, reference, command, NOW));
  }

  private void appointReviewer() {
    String address = "miriam-aldous@example.org";
    demo.setEmail(GRACE, REVIEWER.person(), "Miriam Aldous", address);
    Value yes = new Value.YesNo(true);
    var candidate =
        new CommissionCommand.RecordCandidate(
            REVIEW,
            "Miriam Aldous",
            Optional.of(address),
            100,
            Optional.empty(),
            Optional.empty(),
            Map.of("reviewer-independent", yes, "reviewer-qualified", yes));
    commission(candidate);
    long sequence =
        demo.view(GRACE, reference).history().stream()
            .mapToLong(JournalEntry::sequence)
            .max()
            .orElseThrow();
    Value name = new Value.Text("Miriam Aldous");
    Map<String, Value> choice =
        Map.of("chosen-candidate", name, "best-value", new Value.Text("The only quote."));
    demo.onCase(
        Values.user("mk-together", "susan-bright"), reference, doStep("best-value", choice));
    commission(
        new CommissionCommand.AppointReviewer(
            REVIEW,
            sequence,
            Optional.empty(),
            Optional.of("She is independent."),
            Map.of(),
            false));
  }

  private void attendAsGuest(TenantUser guest, String body, String meeting) {
    demo.atMeeting(
        GRACE,
        body,
        meeting,
        new AttendanceCommand.Arrive(
            guest.person(), AttendanceClass.IN_ATTENDANCE, MeetingMode.IN_ROOM, Optional.empty()));
  }

  private Optional<MinutesView> minutesFor(TenantUser user, String meeting) {
    return demo.casework.minutes().view(user, PANEL, meeting, Optional.empty());
  }

  @Test
  void a_reviewer_who_chaired_confirms_the_minutes_and_sees_no_other_case() {
    appointReviewer();
    String other = demo.runScript(MK, "review-panel");
    var soon = new AtInstant(demo.clock.instant().plus(Duration.ofDays(1)));
    String meeting =
        demo.book(GRACE, PANEL, soon, item, new AgendaCommand.ListItem(other, REVIEW, DUTY));
    String notChaired = book(2);
    var aboutOther =
        new BusinessCommand.AddItem(
            "Ask about the inquest", "", Optional.empty(), false, "", Optional.of(other));
    done(demo.casework.business().execute(GRACE, PANEL, meeting, aboutOther, NOW));
    demo.waitDays(1);
    attendAsGuest(REVIEWER, PANEL, meeting);
    attendAsGuest(SPECIALIST, PANEL, meeting);
    demo.atMeeting(GRACE, PANEL, meeting, new AttendanceCommand.TakeChair(REVIEWER.person()));
    assertThat(minutesFor(REVIEWER, meeting).stream().flatMap(view -> view.parts().stream()))
        .as("the draft")
        .isEmpty();
    MinutesView sent = minutes(GRACE, meeting, new MinutesCommand.SendMinutes(Optional.empty()));
    assertThat(sent.parts().toString()).contains(reference, other, "Ask about the inquest");

    assertThat(minutesFor(REVIEWER, meeting).orElseThrow().parts().toString())
        .contains(reference)
        .doesNotContain(other, "Ask about the inquest");
    var confirm = new MinutesCommand.AnswerMinutes(sent.sent().orElseThrow().sequence(), true, "");
    assertThat(minutes(REVIEWER, meeting, confirm).confirmed()).isEqualTo(1);

    assertThat(minutesFor(REVIEWER, meeting).orElseThrow().parts().toString())
        .contains(reference)
        .doesNotContain(other, "Ask about the inquest");
    assertThat(minutesFor(SPECIALIST, meeting)).as("a guest who did not chair").isEmpty();
    assertThat(minutesFor(REVIEWER, notChaired)).isEmpty();
  }

  @Test
  void minutes_list_a_guest_who_chaired_once_and_a_discussion_needs_no_quorum() {
    String meeting = book(1);
    demo.waitDays(1);
    attendAsGuest(REVIEWER, PANEL, meeting);
    attendAsGuest(SPECIALIST, PANEL, meeting);
    demo.atMeeting(GRACE, PANEL, meeting, new AttendanceCommand.TakeChair(REVIEWER.person()));

    assertThat(minutesFor(GRACE, meeting).orElseThrow().parts().toString())
        .containsOnlyOnce("Miriam Aldous")
        .containsSubsequence("Present", "Miriam Aldous", "(chair)", "In attendance", "Petra Wynne")
        .doesNotContain("quorate", "No members");
  }

  @Test
  void a_decision_still_needs_a_member() {
    var terms = new AgendaCommand.ListItem(reference, REVIEW, "terms-of-reference");
    var soon = new AtInstant(demo.clock.instant().plus(Duration.ofDays(1)));
    String meeting = demo.book(GRACE, "review-group", soon, terms);
    demo.waitDays(1);
    attendAsGuest(SPECIALIST, "review-group", meeting);

    assertThat(
            demo.casework
                .minutes()
                .view(GRACE, "review-group", meeting, Optional.empty())
                .orElseThrow()
                .parts()
                .toString())
        .contains("The meeting was not quorate.")
        .doesNotContain("No members were recorded as present");
  }

  private org.jsoup.nodes.Document bookingPage() {
    AgendaForm form =
        AgendaForm.of(demo.view(GRACE, reference), REVIEW, DUTY, List.of())
            .orElseThrow()
            .withVacancies(demo.casework.meetings().vacancies(GRACE, PANEL));
    return Jsoup.parse(RenderedPages.html(form.flow().show()));
  }

  @Test
  void the_booking_page_names_the_vacant_places_until_they_are_filled() {
    String link = "a[href$=/people/seats#" + PANEL + "]";
    assertThat(bookingPage().select(".govuk-inset-text:has(" + link + ")").text())
        .contains("vacant", "Domestic Abuse Co-ordinator")
        .doesNotContain("Chair of the Domestic Abuse");

    demo.appoint(
        GRACE, SPECIALIST.person(), "mkcc", new HoldsPost("domestic-abuse-coordinator"), today());
    assertThat(bookingPage().text()).doesNotContain("vacant");
  }

  @Test
  void a_pack_says_that_the_family_must_not_be_approached_as_at_when_it_was_made() {
    String before = book(7);
    String during = book(14);
    String after = book(21);
    sendPack(before);
    demo.advance(Duration.ofMinutes(1));
    contact(new ContactCommand.PauseContact("DI Okoro", Optional.empty(), today().plusDays(30)));
    sendPack(during);
    demo.advance(Duration.ofMinutes(1));
    contact(new ContactCommand.ResumeContact());
    sendPack(after);

    assertThat(List.of(before, during, after))
        .filteredOn(
            meeting ->
                demo.packs
                    .view(CHAIR, new PackTarget.OfMeeting(PANEL, meeting), 1)
                    .orElseThrow()
                    .parts()
                    .toString()
                    .contains("Do not approach the family"))
        .containsExactly(during);
  }

  private void contact(ContactCommand command) {
    demo.onCase(GRACE, reference, command);
  }

  @Test
  void is_no_task_and_has_no_deadline() {
    CaseView view = demo.view(GRACE, reference);

    StepStatus duty = view.assessment().step(REVIEW, DUTY).orElseThrow();
    assertThat(duty.state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(duty.due()).isEmpty();
    assertThat(view.tasks())
        .extracting(shown -> shown.task().step())
        .contains("terms-drafted")
        .doesNotContain(DUTY);
    assertThat(new CasePageFactory(view).steps().reviews().get(0).steps().rows())
        .extracting(StepRow::name)
        .contains("Draft the terms of reference")
        .doesNotContain(duty.step().taskName());
  }

  private Outcome<AccessService.AccessResult> request(TenantUser by, boolean advocate) {
    var command =
        new AccessCommand.RequestPanelAccess(SPECIALIST.person(), "She knows the work.", advocate);
    return demo.casework.access().execute(by, reference, command, NOW);
  }

  private void grant(int days) {
    demo.onAccess(
        GRACE,
        reference,
        new AccessCommand.GrantAccess(SPECIALIST.person(), today().plusDays(days)));
  }

  private boolean isExpected(String body, String meeting) {
    return demo.casework.meetings().view(GRACE, body, meeting).orElseThrow().expected().stream()
        .anyMatch(invitee -> invitee.person().equals(SPECIALIST.person()));
  }

  private boolean opensCase() {
    return demo.casework.cases().view(SPECIALIST, reference).isPresent();
  }

  private List<String> calendar() {
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK).stream()
        .filter(mail -> mail.person().equals(SPECIALIST.person()))
        .flatMap(mail -> mail.invitation().stream())
        .map(invitation -> invitation.kind() + " " + invitation.uid())
        .toList();
  }

  @Test
  void a_specialist_is_a_guest_while_their_access_lasts_and_until_they_declare_a_conflict() {
    demo.setEmail(GRACE, SPECIALIST.person(), "Petra Wynne", "petra@example.org");
    String first = book(7);
    String second = book(40);
    var terms = new AgendaCommand.ListItem(reference, REVIEW, "terms-of-reference");
    var soon = new AtInstant(demo.clock.instant().plus(Duration.ofDays(8)));
    String otherGroup = demo.book(GRACE, "review-group", soon, terms);
    assertThat(refusal(request(CHAIR, false))).contains("cannot request access for another");

    done(request(GRACE, false));
    assertThat(opensCase()).as("before the request is decided").isFalse();
    assertThat(isExpected(PANEL, first)).isFalse();
    assertThat(meetingsTab().text()).doesNotContain("Petra Wynne");
    grant(20);

    assertThat(meetingsTab().text()).contains("Petra Wynne is a specialist on the panel");
    assertThat(calendar()).containsExactly("INVITED " + first);
    assertThat(isExpected(PANEL, second)).as("after their access ends").isFalse();
    assertThat(isExpected("review-group", otherGroup)).isFalse();
    sendPack(first);
    assertThat(
            demo.packs
                .view(SPECIALIST, new PackTarget.OfMeeting(PANEL, first), 1)
                .orElseThrow()
                .parts()
                .toString())
        .contains("Joanne was found dead at home.");

    demo.waitDays(7);
    assertThat(
            refusal(
                demo.casework
                    .meetings()
                    .execute(GRACE, PANEL, first, arrival(SPECIALIST.person()), NOW)))
        .as("as a member, who would count towards a quorum")
        .isNotEmpty();
    var asGuest =
        new AttendanceCommand.Arrive(
            SPECIALIST.person(),
            AttendanceClass.IN_ATTENDANCE,
            MeetingMode.IN_ROOM,
            Optional.empty());
    assertThat(
            demo.atMeeting(GRACE, PANEL, first, asGuest)
                .status()
                .items()
                .get(0)
                .sitting()
                .present())
        .singleElement()
        .matches(attendee -> attendee.seat().isEmpty() && !attendee.as().seated());

    demo.waitDays(20);
    assertThat(opensCase()).as("between the two meetings").isFalse();
    assertThat(meetingsTab().text()).doesNotContain("Petra Wynne");
    assertThat(isExpected(PANEL, first)).as("the record of the earlier meeting").isTrue();
    done(request(GRACE, false));
    grant(60);
    assertThat(calendar()).containsExactly("INVITED " + second);

    demo.declareConflict(SPECIALIST, reference, SPECIALIST.person());
    assertThat(opensCase()).isFalse();
    assertThat(isExpected(PANEL, second)).isFalse();
    assertThat(calendar()).containsExactly("REMOVED " + second);
    assertThat(refusal(request(GRACE, false))).contains("has a conflict of interest");
  }

  @Test
  void only_a_guest_of_the_panel_shares_the_drafts_that_the_policy_keeps_to_it() {
    done(demo.casework.access().requestAccess(SPECIALIST, reference, "A linked case.", NOW));
    grant(20);
    String meeting = book(7);
    assertThat(isExpected(PANEL, meeting)).as("access on their own request").isFalse();
    assertThat(maySeeDrafts()).isFalse();

    done(request(GRACE, false));
    grant(20);
    assertThat(isExpected(PANEL, meeting)).isTrue();
    assertThat(maySeeDrafts()).isTrue();

    demo.onAccess(GRACE, reference, new AccessCommand.RevokeAccess(SPECIALIST.person(), ""));
    assertThat(isExpected(PANEL, meeting)).isFalse();
    assertThat(maySeeDrafts()).isFalse();
  }

  private boolean maySeeDrafts() {
    return demo.read(
        GRACE,
        request -> {
          var opened = request.open(reference).orElseThrow();
          var review = opened.assessment().review(REVIEW).orElseThrow();
          var papers =
              new PaperAccessPolicy(
                  opened.caseFile(),
                  request.framework(),
                  opened.assessment(),
                  review,
                  request.now());
          return papers
              .restrictions(papers.find("death-review-drafts").orElseThrow(), SPECIALIST.person())
              .isEmpty();
        });
  }

  @Test
  void a_familys_advocate_is_only_ever_a_guest_for_one_item() {
    String meeting = book(7);
    assertThat(refusal(request(GRACE, true))).contains("advocate cannot be given access");
    assertThat(demo.casework.access().view(GRACE, reference).orElseThrow().waiting()).isEmpty();

    String id =
        demo.casework
            .meetings()
            .view(GRACE, PANEL, meeting)
            .orElseThrow()
            .status()
            .items()
            .get(0)
            .item();
    demo.atMeeting(GRACE, PANEL, meeting, new AgendaCommand.InviteToItem(id, SPECIALIST.person()));

    assertThat(isExpected(PANEL, meeting)).isTrue();
    assertThat(opensCase()).isFalse();
    assertThat(
            demo.casework.meetings().view(SPECIALIST, PANEL, meeting).orElseThrow().canSeePapers())
        .isFalse();
    assertThat(isExpected(PANEL, book(40))).isFalse();
  }
}
