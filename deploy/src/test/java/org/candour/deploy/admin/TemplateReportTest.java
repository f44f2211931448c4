package org.candour.deploy.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.RecurringDutyProjector;
import org.candour.application.people.AccountProfile;
import org.candour.application.people.InitialAppointmentService;
import org.candour.application.people.admin.InvitationLinkService;
import org.candour.application.people.admin.NewPartnership;
import org.candour.application.people.admin.NewPartnership.FirstAdministrator;
import org.candour.application.people.admin.OperatorAccessService;
import org.candour.application.people.admin.ServiceOperators;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.application.reviews.reports.ReportView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.ReportStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.CsrfField;
import org.candour.web.common.form.FormView;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.reviews.reports.ReportEditorPage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A partnership opened from a template")
class TemplateReportTest {
  private static final Instant NOW = Instant.parse("2026-12-23T10:00:00Z");
  private static final LocalDate TODAY = LondonTime.dayOf(NOW);
  private static final String REVIEW = "review-1";
  private static final String BODY = "safeguarding-partners";
  private static final Value YES = new Value.YesNo(true);
  private static final Value NO = new Value.YesNo(false);
  private static final CommandOptions REPORTED =
      new CommandOptions(
          EntryBasis.REPORT,
          Optional.of(new AtInstant(NOW)),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private static InstallationFixture installation;
  private static Casework casework;

  @BeforeAll
  static void start() throws Exception {
    installation = InstallationFixture.create();
    casework = installation.at(NOW);
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  @Test
  void takes_a_case_from_referral_to_a_signed_off_report() {
    TenantUser manager = open("children-and-adults");
    TenantUser chair = appointPartner(manager);
    String reference = refer(manager);
    decide(manager, chair.person(), reference);

    ReportView draft = casework.reports().view(manager, reference, REVIEW).orElseThrow();
    String copied = draft.unchecked().sections().get(0);
    assertThat(render("editor.vm", draft, ReportEditorPage.of(draft, copied)))
        .contains("To check", "Correct anything that is no longer true", "Cannot start yet")
        .containsOnlyOnce("<textarea")
        .doesNotContain("Send for sign-off", "app-guidance");

    assertThat(execute(manager, reference, draft.checkOfAllText().orElseThrow()).missingSections())
        .extracting(ReportSection::id)
        .containsExactly("national-review");
    ReportView written =
        execute(
            manager,
            reference,
            new ReportCommand.SaveReportSection(
                REVIEW, "national-review", Optional.of("Not needed."), 0));
    assertThat(render("editor.vm", written, ReportEditorPage.of(written, "learning")))
        .contains(
            "Recommendation 1", "No sections left", "Sign-off by Pat Lowe", "Send for sign-off");
    long submission =
        execute(manager, reference, new ReportCommand.SubmitReport(REVIEW, Optional.empty()))
            .submission()
            .orElseThrow();
    ReportView signed =
        execute(chair, reference, new ReportCommand.SignOffReport(REVIEW, submission));

    assertThat(signed.state()).isEqualTo(ReportStatus.State.SIGNED_OFF);
    GeneratedPaper paper = casework.reports().paper(manager, reference, REVIEW).orElseThrow();
    assertThat(paper.marking()).doesNotContain("DRAFT");
    assertThat(paper.toString())
        .contains("Nia Alder", "NP-123", "She was injured.", "Signed off by Pat Lowe");
    report(manager, reference, step("outcome-sent", Map.of()));
  }

  private static String render(String template, ReportView report, Object view) {
    return new TemplateRenderer()
        .render(
            "reports/" + template,
            Map.of(
                "page",
                CaseHeader.subpage(report.caseView(), "Report"),
                "view",
                view,
                "form",
                FormView.empty(),
                "csrf",
                new CsrfField("csrf", "token")));
  }

  private static TenantUser open(String template) {
    ServiceOperators operators = new ServiceOperators(List.of("robin"));
    InstantSource clock = InstantSource.fixed(NOW);
    IssuedInvitationLink link =
        done(
            new OperatorAccessService(
                    operators, installation.store(), InstallationFixture.TEXTS, clock)
                .adminServiceFor(new PersonId("robin"))
                .orElseThrow()
                .open(
                    new NewPartnership(
                        "Ashmere " + template,
                        "england-and-wales",
                        template,
                        new FirstAdministrator("Jo Hartley", "council", "business-manager"))));
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    PersonId manager = new PersonId("jo");
    new InvitationLinkService(
            installation.store(),
            new InitialAppointmentService(installation.store(), cache, clock),
            new RecurringDutyProjector(installation.store(), cache, clock),
            operators,
            casework.invitationAcceptance(),
            clock)
        .join(link.partnership().value(), link.secret().value(), manager, AccountProfile.UNKNOWN);
    return new TenantUser(link.partnership(), manager);
  }

  private static TenantUser appointPartner(TenantUser manager) {
    PersonId partner = new PersonId("pat");
    for (PeopleCommand command :
        List.of(
            new PersonCommand.NamePerson(partner, "Pat Lowe"),
            new AppointmentCommand.Appoint(
                partner,
                "police-force",
                new HoldsSeat(BODY, "police"),
                TODAY,
                Optional.empty(),
                Map.of()))) {
      done(casework.people().execute(manager, command, CommandOptions.now()));
    }
    return new TenantUser(manager.partnership(), partner);
  }

  private static String refer(TenantUser manager) {
    Map<String, Value> facts =
        Map.of(
            "person-name", new Value.Text("Nia Alder"),
            "council-aware", new Value.Moment(new AtInstant(NOW)),
            "abuse", new Value.Choice("suspected"),
            "died", NO,
            "seriously-harmed", YES,
            "place", new Value.Choice("our-area"));
    ReferralCommand.Refer referral =
        new ReferralCommand.Refer("rapid-review", "council", facts, Map.of());
    return done(casework.cases().refer(manager, referral, CommandOptions.now())).reference();
  }

  private static void decide(TenantUser manager, PersonId chair, String reference) {
    report(
        manager,
        reference,
        step("panel-notified", Map.of("panel-reference", new Value.Text("NP-123"))));
    Map<String, Value> answers =
        Map.of(
            "improvements",
            YES,
            "recurring-themes",
            NO,
            "working-together",
            NO,
            "panel-view",
            NO,
            "what-happened",
            new Value.Text("She was injured."),
            "safe-now",
            new Value.Text("She is with her aunt."),
            "learnt",
            new Value.Text("Share concerns sooner."),
            "reasons",
            new Value.Text("There is more to learn."));
    String meeting =
        done(casework
                .meetings()
                .call(manager, BODY, new AtInstant(NOW), MeetingMode.IN_ROOM, CommandOptions.now()))
            .status()
            .meeting();
    String item =
        atMeeting(manager, meeting, new AgendaCommand.ListItem(reference, REVIEW, "decision"))
            .status()
            .items()
            .get(0)
            .item();
    atMeeting(
        manager,
        meeting,
        new AttendanceCommand.Arrive(
            chair, AttendanceClass.MEMBER, MeetingMode.IN_ROOM, Optional.empty()));
    atMeeting(manager, meeting, new AttendanceCommand.TakeChair(chair));
    atMeeting(
        manager,
        meeting,
        new AgendaCommand.DecideItem(item, "local-review", answers, List.of(), Optional.empty()));
  }

  private static MeetingView atMeeting(TenantUser user, String meeting, MeetingCommand command) {
    return done(casework.meetings().execute(user, BODY, meeting, command, CommandOptions.now()));
  }

  private static CaseCommand step(String step, Map<String, Value> answers) {
    return new ProgressCommand.DoStep(REVIEW, step, Optional.empty(), Optional.empty(), answers);
  }

  private static void report(TenantUser user, String reference, CaseCommand command) {
    String tag = casework.cases().view(user, reference).orElseThrow().tag();
    done(casework.cases().execute(user, reference, command, REPORTED.withVersionTag(tag)));
  }

  private static ReportView execute(TenantUser user, String reference, ReportCommand command) {
    return done(casework.reports().execute(user, reference, command, CommandOptions.now()));
  }

  private static <T> T done(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    throw new AssertionError(outcome);
  }
}
