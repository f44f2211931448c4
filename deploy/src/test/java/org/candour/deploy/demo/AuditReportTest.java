package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;
import static org.candour.deploy.publication.PublishingCase.refusal;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditReportService;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.retention.RetentionStatus;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The reports of the demo's audits")
class AuditReportTest {
  private static final CommandOptions NOW = CommandOptions.now();
  private static final String REVIEW = "review-1";
  private static final String NEGLECT = "MAA-2026-0001";
  private static final String SECTION_11 = "AUDIT-2026-0001";
  private static final String ACKNOWLEDGED = "practice-acknowledged";
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");

  private static DemoFixture original;
  private DemoFixture demo;
  private AuditReportService reports;

  @BeforeAll
  static void seed() throws Exception {
    original = new DemoFixture(InstallationFixture.create(), DemoFixture.START);
    DemoPeopleFixture.copyInto(original.installation, "dudley", "mk-together");
    assertThat(original.seeder.addAudits()).isEmpty();
  }

  @BeforeEach
  void copy() throws Exception {
    demo = original.copy("dudley", "mk-together");
    reports = demo.casework.auditReports();
  }

  @AfterEach
  void closeCopy() {
    demo.close();
  }

  @AfterAll
  static void stop() {
    original.close();
  }

  @Test
  void findings_are_typed_once_and_reach_the_report_and_the_acknowledgement() {
    assertThat(refusal(send(DUDLEY, NEGLECT)))
        .contains("Learning event", "at least one finding", "no actions", "Answer this section");
    assertThat(versions(DUDLEY, NEGLECT)).isEmpty();
    find(DUDLEY, NEGLECT, "Patterns were seen late.", false);
    assertThat(text(DUDLEY, NEGLECT))
        .contains("area to improve")
        .doesNotContain("examples of good practice");
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.NOT_ASKED);
    find(DUDLEY, NEGLECT, "Mentors listened.", true);
    doStep(DUDLEY, NEGLECT, "learning-event");
    ActionCommand.AgreeActions.Agreed action =
        new ActionCommand.AgreeActions.Agreed(
            "Review the logs each term",
            "education",
            Optional.empty(),
            LocalDate.of(2026, 9, 1),
            Optional.of("Earlier referrals"),
            Optional.empty());
    execute(
        DUDLEY,
        NEGLECT,
        new ActionCommand.AgreeActions(
            REVIEW,
            Optional.empty(),
            Optional.empty(),
            Optional.of("Draw concerns together"),
            List.of(action)));
    done(save(DUDLEY, NEGLECT, "answer-event-conclusions", "Supervision matters most."));
    assertThat(reports.paper(DUDLEY, NEGLECT).orElseThrow().marking()).contains("DRAFT");

    done(send(DUDLEY, NEGLECT));

    String sent = text(DUDLEY, NEGLECT);
    assertThat(sent)
        .contains(
            "4 of 9 audit forms",
            "Total|0|2|1|0|1|",
            "Finding 1|Patterns were seen late.",
            "Example 1|Mentors listened.",
            "Three young people",
            "Supervision matters most.",
            "Review the logs each term")
        .doesNotContain("Kai", "missing episodes", "Attendance fell");
    assertThat(reports.paper(DUDLEY, NEGLECT).orElseThrow().marking()).doesNotContain("DRAFT");
    assertThat(state(DUDLEY, NEGLECT, "ratified-for-a-child")).isEqualTo(StepStatus.State.OPEN);
    assertThat(refusal(send(DUDLEY, NEGLECT))).contains("already been sent");
    assertThat(refusal(save(DUDLEY, NEGLECT, "summary", "Late."))).contains("has been sent");
    assertThat(versions(DUDLEY, NEGLECT)).hasSize(1);

    doStep(DUDLEY, NEGLECT, ACKNOWLEDGED);
    find(DUDLEY, NEGLECT, "Nurses followed up.", true);
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.OPEN);
    doStep(DUDLEY, NEGLECT, ACKNOWLEDGED);
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.MET);
    assertThat(text(DUDLEY, NEGLECT)).isEqualTo(sent);

    long finding =
        new LearningJournal(matter(DUDLEY, NEGLECT).history()).findings().get(0).sequence();
    execute(
        DUDLEY,
        NEGLECT,
        new ErasureCommand.Erase(
            List.of(new ErasureCommand.Erase.Answer(finding, LearningEvent.FINDING)), "Asked to."));
    assertThat(text(DUDLEY, NEGLECT)).doesNotContain("Patterns");
    assertThat(RetentionStatus.personal(versions(DUDLEY, NEGLECT).get(0))).isEmpty();
  }

  @Test
  void a_draft_marks_unwritten_findings_and_gives_every_reader_the_number_of_open_concerns() {
    done(demo.casework.cases().execute(DUDLEY, NEGLECT, step("learning-event"), NOW));

    assertThat(text(DUDLEY, NEGLECT))
        .contains(
            "1 urgent concern raised in the audit is still open",
            "Findings|" + SectionedDocument.UNWRITTEN)
        .doesNotContain("missing episodes")
        .isEqualTo(text(user("dudley", "tessa-crane"), NEGLECT));
  }

  @Test
  void a_section_is_checked_for_names_and_never_overwrites_a_colleague() {

    assertThat(
            refusal(
                reports.save(
                    DUDLEY, NEGLECT, section("summary", "Leah Sandford was missed."), NOW)))
        .contains("“Leah Sandford”");
    assertThat(refusal(reports.save(DUDLEY, NEGLECT, section("appendix", "Words."), NOW)))
        .contains("no such section");
    done(reports.save(user("dudley", "malik-rowe"), NEGLECT, section("summary", "First."), NOW));
    assertThat(reports.save(DUDLEY, NEGLECT, section("summary", "Second."), NOW))
        .isInstanceOf(Outcome.Changed.class);
    assertThat(reports.view(user("dudley", "peter-lowe"), NEGLECT)).isEmpty();
  }

  @Test
  void a_section_11_report_uses_moderated_grades_and_a_report_sent_back_becomes_version_2() {
    doStep(MK, SECTION_11, "moderated");
    find(MK, SECTION_11, "Few services ask children.", false);
    assertThat(text(MK, SECTION_11))
        .contains(
            "2 of 3 self-assessments",
            "Not returned",
            "shape the service.|0|0|2|0|",
            "changed 1 of them")
        .doesNotContain("Grades for each organisation");
    assertThat(refusal(save(user("mk-together", "imran-qureshi"), SECTION_11, "summary", "Words.")))
        .contains("Only those who lead");
    done(send(MK, SECTION_11));

    decide("sent-back");
    done(
        demo.casework
            .returnChanges()
            .execute(
                MK,
                SECTION_11,
                new ReturnChangeCommand.CloseReturn(
                    REVIEW, "self-assessments", "mkcc", "No reply."),
                NOW));
    done(save(MK, SECTION_11, "summary", "Most standards are met."));
    done(send(MK, SECTION_11));
    decide("agreed");

    assertThat(text(MK, SECTION_11)).contains("Most standards", "Thames Valley Police|0|0|2|6|");
    CaseView audit = matter(MK, SECTION_11);
    assertThat(
            ReviewDocuments.of(audit.assessment().matter().orElseThrow(), audit.history())
                .approved("audit-report-document")
                .map(DocumentVersion::number))
        .contains(2);
  }

  @Test
  void a_member_whose_agency_owes_its_forms_reads_nothing_of_the_draft() {
    TenantUser member = user("dudley", "tessa-crane");
    CaseService cases = demo.casework.cases();
    done(cases.execute(DUDLEY, NEGLECT, step("learning-event"), NOW));
    done(reports.save(DUDLEY, NEGLECT, section("summary", "A quotation."), NOW));
    assertThat(reports.view(member, NEGLECT)).isPresent();

    done(
        cases.execute(
            DUDLEY,
            NEGLECT,
            new AgencyCommand.NameAgencies(REVIEW, Set.of("dudley-council")),
            NOW));

    assertThat(reports.paper(member, NEGLECT)).isEmpty();
    assertThat(cases.view(member, NEGLECT).orElseThrow().history())
        .noneMatch(entry -> entry.event() instanceof ReportEvent);
  }

  @Test
  void a_challenge_to_a_section_is_answered_before_the_report_is_sent() {
    doStep(MK, SECTION_11, "moderated");
    assertThat(text(MK, SECTION_11)).doesNotContain("areas to improve");
    find(MK, SECTION_11, "Few services ask children.", false);
    execute(
        user("mk-together", "imran-qureshi"),
        SECTION_11,
        new ScrutinyCommand.NoteScrutiny(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE,
            "Why is the council missing?",
            Optional.of(ChallengeSubject.ofSection(REVIEW, "results"))));

    Challenge challenge = matter(MK, SECTION_11).challenges().get(0).challenge();
    assertThat(challenge.target().map(Challenge.Target::name)).contains("Audit report: Results");
    assertThat(refusal(send(MK, SECTION_11))).contains("challenge");

    execute(
        MK,
        SECTION_11,
        new ScrutinyCommand.AnswerChallenge(challenge.sequence(), "It did not reply."));
    done(send(MK, SECTION_11));
  }

  /** The report reaches the group's next agenda by itself. */
  private void decide(String option) {
    MeetingService meetings = demo.casework.meetings();
    String meeting =
        done(meetings.call(
                MK,
                "delivery",
                new AtInstant(demo.clock.instant().plusSeconds(1)),
                MeetingMode.IN_ROOM,
                NOW))
            .status()
            .meeting();
    demo.advance(Duration.ofSeconds(2));
    Stream.of("leon-baptiste", "amara-quinn", "dev-sandhu")
        .map(
            member ->
                new AttendanceCommand.Arrive(
                    new PersonId(member),
                    AttendanceClass.MEMBER,
                    MeetingMode.IN_ROOM,
                    Optional.empty()))
        .forEach(arrival -> done(meetings.execute(MK, "delivery", meeting, arrival, NOW)));
    MeetingView held =
        done(
            meetings.execute(
                MK,
                "delivery",
                meeting,
                new AttendanceCommand.TakeChair(new PersonId("leon-baptiste")),
                NOW));
    done(
        meetings.execute(
            MK,
            "delivery",
            meeting,
            new AgendaCommand.DecideItem(
                held.status().items().get(0).item(), option, Map.of(), List.of(), Optional.empty()),
            NOW));
    demo.advance(Duration.ofDays(1));
  }

  private void find(TenantUser by, String audit, String text, boolean good) {
    done(
        demo.casework
            .learning()
            .execute(
                by,
                audit,
                new LearningCommand.RecordFinding(
                    REVIEW, text, List.of("neglect"), good, false, false, List.of(), false),
                NOW));
  }

  private CaseCommand step(String id) {
    return new ProgressCommand.DoStep(REVIEW, id, Optional.empty(), Optional.empty(), Map.of());
  }

  private void doStep(TenantUser by, String audit, String id) {
    execute(by, audit, step(id));
  }

  private void execute(TenantUser by, String audit, CaseCommand command) {
    done(demo.casework.cases().execute(by, audit, command, NOW));
  }

  private ReportCommand.SaveReportSection section(String id, String text) {
    return new ReportCommand.SaveReportSection(REVIEW, id, Optional.of(text), 0);
  }

  private Outcome<AuditReport> save(TenantUser by, String audit, String id, String text) {
    return reports.save(by, audit, section(id, text), NOW);
  }

  private Outcome<AuditReport> send(TenantUser by, String audit) {
    return reports.send(by, audit, demo.attachments, NOW);
  }

  private String text(TenantUser reader, String audit) {
    return reports.paper(reader, audit).orElseThrow().passages().stream()
        .flatMap(PlainPassages::texts)
        .collect(Collectors.joining("|"));
  }

  private CaseView matter(TenantUser reader, String audit) {
    return demo.casework.cases().view(reader, audit).orElseThrow();
  }

  private StepStatus.State state(TenantUser reader, String audit, String step) {
    return matter(reader, audit)
        .assessment()
        .matter()
        .orElseThrow()
        .step(step)
        .orElseThrow()
        .state();
  }

  private List<JournalEntry> versions(TenantUser reader, String audit) {
    return matter(reader, audit).history().stream()
        .filter(entry -> entry.event() instanceof FileEvent.FileAttached)
        .toList();
  }

  private static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }
}
