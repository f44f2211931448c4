package org.candour.web.meetings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.arrival;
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
