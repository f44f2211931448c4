package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Commands.recommend;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditReportService;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.Audit;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.retention.RetentionStatus;
import org.candour.web.assurance.audit.AuditReportHtml;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The reports of the demo's audits")
class AuditReportTest {
  private static final String NEGLECT = "MAA-2026-0001";
  private static final String SECTION_11 = "AUDIT-2026-0001";
  private static final String ACKNOWLEDGED = "practice-acknowledged";
  private static final TenantUser DUDLEY = user("dudley", "angela-dunn");
  private static final TenantUser MK = user("mk-together", "grace-adeyemi");

  @AutoClose
  private static final DemoFixture original = DemoFixture.withPeople("dudley", "mk-together");

  @AutoClose private final DemoFixture demo = original.copy("dudley", "mk-together");
  private final AuditReportService reports = demo.casework.auditReports();

  @BeforeAll
  static void seed() throws Exception {
    assertThat(original.seeder.addAudits()).isEmpty();
  }

  @Test
  void findings_are_typed_once_and_reach_the_report_and_the_acknowledgement() {
    assertRefused(
        send(DUDLEY, NEGLECT),
        "Learning event",
        "at least one finding",
        "no actions",
        "Answer this section");
    assertThat(versions(DUDLEY, NEGLECT)).isEmpty();
    find(DUDLEY, NEGLECT, "Patterns were seen late.", false);
    assertThat(text(DUDLEY, NEGLECT))
        .contains("area to improve")
        .doesNotContain("examples of good practice");
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.NOT_ASKED);
    find(DUDLEY, NEGLECT, "Mentors listened.", true);
    demo.onCase(DUDLEY, NEGLECT, doStep("learning-event"));
    var action = agreed("Review the logs each term", "education", LocalDate.of(2026, 9, 1));
    demo.onCase(DUDLEY, NEGLECT, recommend("Draw concerns together", action));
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
    assertRefused(send(DUDLEY, NEGLECT), "already been sent");
    assertRefused(save(DUDLEY, NEGLECT, "summary", "Late."), "has been sent");
    assertThat(versions(DUDLEY, NEGLECT)).hasSize(1);

    demo.onCase(DUDLEY, NEGLECT, doStep(ACKNOWLEDGED));
    find(DUDLEY, NEGLECT, "Nurses followed up.", true);
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.OPEN);
    demo.onCase(DUDLEY, NEGLECT, doStep(ACKNOWLEDGED));
    assertThat(state(DUDLEY, NEGLECT, ACKNOWLEDGED)).isEqualTo(StepStatus.State.MET);
    assertThat(text(DUDLEY, NEGLECT)).isEqualTo(sent);

    long finding =
        new LearningJournal(demo.view(DUDLEY, NEGLECT).history()).findings().get(0).sequence();
    demo.onCase(DUDLEY, NEGLECT, erasure(finding, LearningEvent.FINDING));
    assertThat(text(DUDLEY, NEGLECT)).doesNotContain("Patterns");
    assertThat(RetentionStatus.personal(versions(DUDLEY, NEGLECT).get(0))).isEmpty();
  }

  @Test
  void a_draft_is_the_same_for_a_member_but_closed_to_them_while_their_agency_owes_forms() {
    demo.onCase(DUDLEY, NEGLECT, doStep("learning-event"));

    assertThat(text(DUDLEY, NEGLECT))
        .contains(
            "1 urgent concern raised in the audit is still open",
            "Findings|" + SectionedDocument.UNWRITTEN)
        .doesNotContain("missing episodes")
        .isEqualTo(text(user("dudley", "tessa-crane"), NEGLECT));

    TenantUser member = user("dudley", "tessa-crane");

    done(reports.save(DUDLEY, NEGLECT, section("summary", "A quotation."), NOW));
    assertThat(reports.view(member, NEGLECT)).isPresent();

    demo.onCase(DUDLEY, NEGLECT, nameAgency("dudley-council"));

    assertThat(reports.paper(member, NEGLECT)).isEmpty();
    assertThat(demo.view(member, NEGLECT).history())
        .noneMatch(entry -> entry.event() instanceof ReportEvent);
  }

  @Test
  void a_section_is_checked_for_names_and_never_overwrites_a_colleague() {

    assertRefused(
        reports.save(DUDLEY, NEGLECT, section("summary", "Leah Sandford was missed."), NOW),
        "“Leah Sandford”");
    assertRefused(
        reports.save(DUDLEY, NEGLECT, section("appendix", "Words."), NOW), "no such section");
    done(reports.save(user("dudley", "malik-rowe"), NEGLECT, section("summary", "First."), NOW));
    assertThat(reports.save(DUDLEY, NEGLECT, section("summary", "Second."), NOW))
        .isInstanceOf(Outcome.Changed.class);
    assertThat(reports.view(user("dudley", "peter-lowe"), NEGLECT)).isEmpty();
  }

  @Test
  void a_section_11_report_uses_moderated_grades_and_a_report_sent_back_becomes_version_2() {
    demo.onCase(MK, SECTION_11, doStep("moderated"));
    find(MK, SECTION_11, "Few services ask children.", false);
    assertThat(text(MK, SECTION_11))
        .contains(
            "2 of 3 self-assessments",
            "Not returned",
            "shape the service.|0|2|0|0|",
            "We moderated 1 of the 2 self-assessments returned, which changed 1 grade. The others keep")
        .doesNotContain("Grades for each organisation");
    assertRefused(
        save(user("mk-together", "imran-qureshi"), SECTION_11, "summary", "Words."),
        "Only those who lead");
    done(send(MK, SECTION_11));
    assertThat(text(MK, SECTION_11))
        .contains(
            "This report leaves out each organisation’s grades and promised improvements, because 1 organisation has yet to reply.");
    decide("sent-back");
    closeCouncilsReturn();
    done(save(MK, SECTION_11, "summary", "Most standards are met."));
    done(send(MK, SECTION_11));
    decide("agreed");

    assertThat(text(MK, SECTION_11))
        .contains("Most standards", "Thames Valley Police|6|2|0|0|")
        .doesNotContain("leaves out");
    CaseView audit = demo.view(MK, SECTION_11);
    assertThat(
            ReviewDocuments.of(audit.assessment().matter().orElseThrow(), audit.history())
                .approved("audit-report-document")
                .map(DocumentVersion::number))
        .contains(2);
  }

  @Test
  void an_erased_form_is_counted_as_returned_but_not_as_answers() {
    closeCouncilsReturn();
    assertThat(text(MK, SECTION_11)).contains("2 answered.").doesNotContain("erased");

    erase(selfAssessments().form("tvp", AuditSubject.SELF));

    assertThat(text(MK, SECTION_11))
        .contains(
            "2 of 3 self-assessments",
            "Thames Valley Police|Returned, but since erased",
            "These results leave out 1 form, because its answers have been erased.",
            "We moderated 1 of the 1 self-assessment counted here, which changed 1 grade.",
            "Integrated Care Board|4|4|0|0|",
            "1 answered, 1 erased.")
        .doesNotContain("2 answered", "|0|0|0|0|");
    AuditView view = demo.casework.audits().view(MK, SECTION_11).orElseThrow();
    assertThat(view.replies(view.audit().gradedQuestions().get(0)))
        .map(reply -> reply.own().answer())
        .containsOnlyOnce("Erased");
  }

  @Test
  void grades_whose_moderation_was_erased_are_not_given_as_if_it_had_changed_nothing() {
    closeCouncilsReturn();

    erase(selfAssessments().moderation("icb"));

    assertThat(text(MK, SECTION_11))
        .contains(
            "These results leave out the grades of 1 self-assessment, because its moderation has been erased.",
            "Thames Valley Police|6|2|0|0|Total|6|2|0|0|",
            "2 answered.")
        .doesNotContain("changed no grades", "None was moderated");
  }

  @Test
  void a_moderated_form_can_be_sent_again_only_once_it_has_been_erased() {
    var again = new AuditCommand.AnswerAudit("icb", AuditSubject.SELF, List.of(), true, true);
    assertRefused(demo.casework.audits().execute(MK, SECTION_11, again, NOW), "moderated");

    erase(selfAssessments().form("icb", AuditSubject.SELF));

    AuditView view = demo.casework.audits().view(MK, SECTION_11).orElseThrow();
    assertThat(view.audit().moderation("icb")).isEmpty();
    assertThat(view.canModerate(view.agency("icb").orElseThrow())).isFalse();
    assertThat(view.canModerate(view.agency("tvp").orElseThrow())).isTrue();
    done(demo.casework.audits().execute(MK, SECTION_11, again, NOW));
    assertThat(text(MK, SECTION_11)).doesNotContain("erased");
  }

  private Audit selfAssessments() {
    return demo.casework.audits().view(MK, SECTION_11).orElseThrow().audit();
  }

  private void erase(Optional<Audit.Form> form) {
    demo.onCase(
        MK, SECTION_11, erasure(form.orElseThrow().entry().sequence(), AuditFields.ANSWERS));
  }

  private void closeCouncilsReturn() {
    var closing =
        new ReturnChangeCommand.CloseReturn(REVIEW, "self-assessments", "mkcc", "No reply.");
    done(demo.casework.returnRequests().change(MK, SECTION_11, closing, NOW));
  }

  @Test
  void a_missing_self_assessment_is_warned_of_before_sending_and_noticed_when_it_arrives() {
    demo.onCase(MK, SECTION_11, doStep("moderated"));
    find(MK, SECTION_11, "Few services ask children.", false);
    AuditReport draft = reports.view(MK, SECTION_11).orElseThrow();
    assertThat(AuditReportHtml.of("editor", draft))
        .containsSubsequence(
            "1 organisation has not replied. If you send",
            "value=\"close-mkcc\"",
            "Send for approval");
    assertThat(done(send(MK, SECTION_11)).outdated()).isEmpty();
    String sent = text(MK, SECTION_11);

    done(
        demo.casework
            .audits()
            .execute(
                MK,
                SECTION_11,
                new AuditCommand.AnswerAudit("mkcc", AuditSubject.SELF, List.of(), true, true),
                NOW));

    assertThat(text(MK, SECTION_11)).isEqualTo(sent);
    assertThat(AuditReportHtml.of("report", reports.view(MK, SECTION_11).orElseThrow()))
        .containsSubsequence("so it is out of date in", "“Results”", "add a new version");
  }

  @Test
  void a_challenge_to_a_section_is_answered_before_the_report_is_sent() {
    demo.onCase(MK, SECTION_11, doStep("moderated"));
    assertThat(text(MK, SECTION_11)).doesNotContain("areas to improve");
    find(MK, SECTION_11, "Few services ask children.", false);
    demo.onCase(
        user("mk-together", "imran-qureshi"),
        SECTION_11,
        new ScrutinyCommand.NoteScrutiny(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE,
            "Why is the council missing?",
            Optional.of(ChallengeSubject.ofSection(REVIEW, "results"))));

    Challenge challenge = demo.view(MK, SECTION_11).challenges().get(0).challenge();
    assertThat(challenge.target().map(Challenge.Target::name)).contains("Audit report: Results");
    assertRefused(send(MK, SECTION_11), "challenge");

    demo.onCase(
        MK,
        SECTION_11,
        new ScrutinyCommand.AnswerChallenge(challenge.sequence(), "It did not reply."));
    done(send(MK, SECTION_11));
  }

  /** The report reaches the group's next agenda by itself. */
  private void decide(String option) {
    demo.deliveryGroupDecides(option, Map.of());
    demo.advance(Duration.ofDays(1));
  }

  private void find(TenantUser by, String audit, String text, boolean good) {
    demo.onLearning(
        by,
        audit,
        new LearningCommand.RecordFinding(
            REVIEW, text, List.of("neglect"), good, false, false, List.of()));
  }

  private ReportCommand.SaveReportSection section(String id, String text) {
    return new ReportCommand.SaveReportSection(REVIEW, id, Optional.of(text), 0, Map.of(), false);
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

  private StepStatus.State state(TenantUser reader, String audit, String step) {
    return demo.view(reader, audit)
        .assessment()
        .matter()
        .orElseThrow()
        .step(step)
        .orElseThrow()
        .state();
  }

  private List<JournalEntry> versions(TenantUser reader, String audit) {
    return demo.view(reader, audit).history().stream()
        .filter(entry -> entry.event() instanceof FileEvent.FileAttached)
        .toList();
  }
}
