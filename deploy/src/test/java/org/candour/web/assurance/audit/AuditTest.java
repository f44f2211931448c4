package org.candour.web.assurance.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.publication.PublishingCase.done;
import static org.candour.deploy.publication.PublishingCase.refusal;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.candour.application.Casework;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.AuditCommand.AnswerAudit;
import org.candour.application.common.command.AuditCommand.Asked;
import org.candour.application.common.command.AuditCommand.Given;
import org.candour.application.common.command.AuditCommand.RecordAuditSubject;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.demo.DemoPeopleFixture;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.engine.validation.Strictness;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Audits, in the demo partnerships")
class AuditTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 10);
  private static final AtomicLong MILLIS = new AtomicLong();
  private static final InstantSource CLOCK =
      () -> Instant.parse("2026-06-10T09:00:00Z").plusMillis(MILLIS.getAndIncrement());
  private static final CommandOptions NOW = CommandOptions.now();
  private static final String REVIEW = "review-1";
  private static final String FIRST = "subject-1";
  private static final TenantUser UNIT = user("dudley", "angela-dunn");
  private static final TenantUser LEAD = user("dudley", "malik-rowe");
  private static final TenantUser SCHOOLS = user("dudley", "peter-lowe");
  private static final TenantUser POLICE = user("dudley", "jo-stanton");
  private static final TenantUser GROUP_MEMBER = user("dudley", "tessa-crane");
  private static final TenantUser MK_UNIT = user("mk-together", "grace-adeyemi");
  private static final TenantUser ACADEMY = user("mk-together", "nina-calloway");

  private static InstallationFixture installation;
  private static Casework casework;

  @BeforeAll
  static void start() throws Exception {
    installation = InstallationFixture.create();
    casework =
        new Casework(
            installation.store(), new ReferenceDataCache(InstallationFixture.TEXTS), CLOCK);
    DemoPeopleFixture.copyInto(installation, "dudley", "mk-together");
    done(
        casework
            .people()
            .execute(
                UNIT,
                new PersonCommand.NamePerson(
                    LEAD.person(), "Malik Rowe", Optional.of("malik@example.org")),
                NOW));
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  @Test
  void two_subjects_and_three_agencies_make_six_forms_and_a_count_for_each_grade()
      throws IOException {
    String audit = open(2);
    List<String> agencies = List.of("education", "west-midlands-police", "icb");
    send(UNIT, audit, "returns", Set.copyOf(agencies));
    for (String agency : agencies) {
      for (int subject = 1; subject <= 2; subject++) {
        assertThat(view(LEAD, audit).agency(agency).orElseThrow().owes()).isTrue();
        done(
            execute(
                agency.equals("education") ? SCHOOLS : UNIT,
                audit,
                answers(
                    agency,
                    "subject-" + subject,
                    "overall",
                    subject == 1 && !agency.equals("icb") ? "Inadequate" : "Good")));
      }
    }

    AuditView view = view(LEAD, audit);
    assertThat(view.review().step("returns").orElseThrow().state()).isEqualTo(StepStatus.State.MET);
    assertThat(view.counts(view.audit().gradedQuestions().get(0)))
        .extracting(AuditView.GradeCount::own)
        .containsExactly(0L, 4L, 0L, 2L, 0L);
    Document grid = render("audit", view, AuditPage.of(view, ""));
    assertThat(grid.select(".cd-audit-grid tbody td a")).hasSize(6);
    assertThat(grid.text()).contains("6 of 6 received");
    assertThat(grid.select("td.cd-audit-shade-3")).hasSize(2);
    assertThat(
            render(
                    "answers",
                    view,
                    AuditAnswersPage.of(view, view.audit().gradedQuestions().get(0)))
                .select("h4"))
        .hasSize(6);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    casework.audits().spreadsheet(LEAD, audit).orElseThrow().writeTo(file);
    try (XSSFWorkbook workbook = new XSSFWorkbook(new ByteArrayInputStream(file.toByteArray()))) {
      assertThat(workbook.getSheet("Grid").getLastRowNum()).isEqualTo(6);
      assertThat(workbook.getSheet("Grid").getRow(1).getCell(1).getStringCellValue())
          .isEqualTo("Subject 1");
      assertThat(workbook.getSheet("Answers by question").getLastRowNum()).isEqualTo(6 * 7);
    }
  }

  @Test
  void needs_a_subject_and_takes_each_only_once() {
    String audit = open(0);
    assertThat(
            refusal(
                casework
                    .returnRequests()
                    .execute(UNIT, audit, request("returns", Set.of("icb")), NOW)))
        .contains("at least one subject");
    done(
        execute(
            LEAD,
            audit,
            new RecordAuditSubject(
                Optional.empty(), "Sam O'Neil", Optional.of(TODAY.minusYears(9)), "")));

    assertThat(
            refusal(
                execute(
                    LEAD,
                    audit,
                    new RecordAuditSubject(
                        Optional.empty(), " sam  o’neil", Optional.empty(), ""))))
        .contains("already in the audit");
    assertThat(
            refusal(
                execute(
                    LEAD,
                    audit,
                    new RecordAuditSubject(
                        Optional.empty(), "Al", Optional.of(TODAY.plusDays(1)), ""))))
        .contains("future");
    assertThat(
            refusal(
                execute(
                    GROUP_MEMBER,
                    audit,
                    new RecordAuditSubject(Optional.empty(), "Al", Optional.empty(), ""))))
        .contains("Only the audit lead");
    done(
        execute(
            LEAD,
            audit,
            new RecordAuditSubject(
                Optional.empty(), "Sam O'Neil", Optional.of(TODAY.minusYears(4)), "")));
    AuditView view = view(LEAD, audit);
    assertThat(
            render(
                    "subject",
                    view,
                    AuditSubjectPage.of(
                        view,
                        FIRST,
                        filled(AuditSubjectPage.prefill(view.audit().subjects().get(0)))))
                .select("#audit-subject-name")
                .val())
        .isEqualTo("Sam O'Neil");
  }

  @Test
  void questions_can_be_reordered_and_copied_until_they_are_sent() {
    String earlier = open(1);
    AuditView view = view(LEAD, earlier);
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    render(
            "questions",
            view,
            AuditQuestionsPage.of(view, List.of()),
            filled(AuditQuestionsPage.withStored(view, FormData.empty())))
        .select("form.app-form")
        .forms()
        .get(0)
        .formData()
        .forEach(field -> form.add(field.key(), field.value()));
    form.putSingle("text-risk", "");
    form.putSingle("text-new.1", "Was the father seen?");
    form.putSingle("position-new.1", "2");
    done(execute(LEAD, earlier, AuditQuestionsPage.command(view, new FormData(form))));
    String audit = open(1);

    List<AuditQuestion> copied =
        done(execute(LEAD, audit, new AuditCommand.CopyAuditQuestions(earlier)))
            .audit()
            .questions();

    assertThat(copied)
        .isEqualTo(view(LEAD, earlier).audit().questions())
        .hasSize(7)
        .first()
        .extracting(AuditQuestion::text)
        .isEqualTo("Was the father seen?");
    send(UNIT, audit, "returns", Set.of("education", "icb"));
    assertThat(view(SCHOOLS, audit).audit().questions()).isEqualTo(copied);
    assertThat(refusal(execute(UNIT, audit, new AuditCommand.CopyAuditQuestions(earlier))))
        .contains("has been sent");
  }

  @Test
  void always_asks_for_evidence_of_impact() {
    assertThat(
            refusal(
                execute(
                    LEAD,
                    open(1),
                    new AuditCommand.SetAuditQuestions(
                        List.of(
                            new Asked(Optional.empty(), "What happened?", AuditQuestion.Kind.OPEN)),
                        List.of()))))
        .contains("Every audit must ask", "improved outcomes");
  }

  @Test
  void refuses_blank_bare_and_evasive_answers_but_takes_no_information() {
    String audit = sentToSchoolsAndPolice();

    assertThat(
            refusal(
                execute(
                    SCHOOLS, audit, new AnswerAudit("education", FIRST, List.of(), false, true))))
        .contains("Question 1 has no answer", "Question 7 has no answer");
    assertThat(refusal(execute(SCHOOLS, audit, answers("education", FIRST, "voice", "Yes."))))
        .contains("more than a yes or no");
    assertThat(refusal(execute(SCHOOLS, audit, answers("education", FIRST, "voice", "Not known"))))
        .contains("No information available");
    assertThat(refusal(execute(SCHOOLS, audit, answers("education", FIRST, "contacts", "a few"))))
        .contains("needs a number");
    assertThat(refusal(execute(SCHOOLS, audit, answers("education", FIRST, "overall", "Fine"))))
        .contains("one of the grades");
    assertThat(
            done(execute(
                    SCHOOLS,
                    audit,
                    answers("education", FIRST, "voice", "no information available")))
                .audit()
                .form("education", FIRST)
                .orElseThrow()
                .isNil())
        .isTrue();
  }

  @Test
  void a_draft_is_private_and_shows_each_question_above_its_answer() {
    String audit = sentToSchoolsAndPolice();
    done(
        execute(
            SCHOOLS,
            audit,
            new AnswerAudit(
                "education",
                FIRST,
                List.of(given("voice", "Seen alone twice.", "")),
                false,
                false)));

    AuditFormView form = casework.audits().form(SCHOOLS, audit, "education", FIRST).orElseThrow();
    Document page =
        render(
            "form",
            form.of(),
            AuditFormPage.toAnswer(form),
            filled(AuditAnswerFields.prefill(form.of().audit(), form::to)));
    assertThat(page.select("#answer-voice").val()).isEqualTo("Seen alone twice.");
    assertThat(page.selectFirst("#answer-voice").previousElementSibling().text())
        .contains("seen and heard");
    assertThat(page.title()).doesNotContain("Child 1");
    assertThat(
            casework
                .audits()
                .form(UNIT, audit, "education", FIRST)
                .orElseThrow()
                .answers()
                .toString())
        .doesNotContain("Seen alone");
    assertThat(render("request", form.of(), AuditPage.of(form.of(), "")).text())
        .contains("Subject 1: Child 1");
  }

  @Test
  void an_agency_reads_no_other_answers_before_its_own_and_a_group_reads_no_names() {
    String audit = sentToSchoolsAndPolice();
    done(execute(SCHOOLS, audit, answers("education", FIRST, "voice", "Seen alone twice.")));

    assertThat(casework.audits().form(POLICE, audit, "education", FIRST)).isEmpty();
    assertThat(view(POLICE, audit).caseView().history().toString())
        .contains("Child 1")
        .doesNotContain("Seen alone");
    assertThat(view(GROUP_MEMBER, audit).caseView().history().toString())
        .contains("Seen alone")
        .doesNotContain("Child 1");
    assertThat(execute(POLICE, audit, answers("education", FIRST, "voice", "Never seen.")))
        .isInstanceOf(Outcome.NotFound.class);
    assertThat(
            refusal(
                execute(GROUP_MEMBER, audit, answers("education", FIRST, "voice", "Never seen."))))
        .contains("your own agency");
  }

  @Test
  void an_urgent_concern_reaches_the_lead_before_the_form_is_sent() {
    String audit = sentToSchoolsAndPolice();
    AuditView raised =
        done(
            execute(
                SCHOOLS,
                audit,
                new AuditCommand.RaiseAuditConcern(
                    "education", FIRST, "Not seen for a month.", "", Optional.empty())));
    long concern = raised.audit().concerns().get(0).sequence();

    List<OutboxRow> mail =
        installation
            .store()
            .inIdempotentTransaction(
                tx ->
                    tx.repository(OutboxRepository.class)
                        .about(
                            UNIT.partnership(),
                            "yours",
                            raised.caseView().id(),
                            "audit-concern#" + concern));
    assertThat(mail).extracting(OutboxRow::person).containsExactly(LEAD.person());
    assertThat(mail.get(0).mail()).as("its own email, outside any batch").isNotEmpty();
    AuditView view = view(LEAD, audit);
    assertThat(view.review().step("concerns").orElseThrow().due())
        .extracting(StepDeadline::day)
        .containsExactly(Optional.of(TODAY));
    assertThat(render("concerns", view, AuditConcernsPage.of(view, FormView.empty())).text())
        .contains("Not seen for a month.", "What was done");
    assertThat(view(GROUP_MEMBER, audit).audit().concerns()).isEmpty();
    assertThat(refusal(execute(SCHOOLS, audit, answers("education", FIRST, "overall", "Good"))))
        .contains("shared with");
    assertThat(
            refusal(
                execute(
                    SCHOOLS,
                    audit,
                    new AuditCommand.UpdateAuditConcern(
                        concern, "Duty team", Optional.empty(), ""))))
        .contains("date");
    assertThat(
            refusal(
                execute(
                    SCHOOLS,
                    audit,
                    new AuditCommand.UpdateAuditConcern(concern, "", Optional.empty(), "Fine."))))
        .contains("Only the audit lead");
    done(
        execute(
            SCHOOLS,
            audit,
            new AuditCommand.UpdateAuditConcern(concern, "Duty team", Optional.of(TODAY), "")));
    done(execute(SCHOOLS, audit, answers("education", FIRST, "overall", "Good")));
    assertThat(
            done(execute(
                    LEAD,
                    audit,
                    new AuditCommand.UpdateAuditConcern(
                        concern, "", Optional.empty(), "Visited today.")))
                .review()
                .step("concerns")
                .orElseThrow()
                .state())
        .isEqualTo(StepStatus.State.MET);
  }

  @Test
  void only_an_older_client_can_complete_a_return_without_its_forms() {
    String audit = sentToSchoolsAndPolice();
    CaseCommand tick =
        new ProgressCommand.DoStep(
            REVIEW, "returns", Optional.of("education"), Optional.empty(), Map.of());

    assertThat(refusal(casework.cases().execute(SCHOOLS, audit, tick, NOW)))
        .contains("answering the audit’s questions");
    assertThat(
            done(casework.cases().execute(SCHOOLS, audit, tick, NOW.with(Strictness.LENIENT)))
                .history()
                .toString())
        .contains("Recorded without answers");
  }

  @Test
  void a_subjects_name_is_queried_in_an_answer_and_refused_in_a_step() {
    String audit = open(0);
    done(
        execute(
            LEAD,
            audit,
            new RecordAuditSubject(Optional.empty(), "Tilly Zebrowski", Optional.empty(), "")));
    send(UNIT, audit, "returns", Set.of("education", "icb"));
    assertThat(
            refusal(
                execute(
                    SCHOOLS, audit, answers("education", FIRST, "impact", "Tilly now attends."))))
        .contains("“Tilly”");
    assertThat(
            refusal(
                casework
                    .cases()
                    .execute(
                        UNIT,
                        audit,
                        new ProgressCommand.DoStep(
                            REVIEW,
                            "audit-report",
                            Optional.empty(),
                            Optional.empty(),
                            Map.of(
                                "main-findings",
                                new Value.Text("Neglect was seen late."),
                                "event-conclusions",
                                new Value.Text("Tilly Zebrowski was missed."))),
                        new CommandOptions(
                                EntryBasis.REPORT,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())
                            .with(Strictness.LENIENT))))
        .contains("“Tilly Zebrowski”");
    NoteCommand.AddCaseNote note = new NoteCommand.AddCaseNote("Tilly Zebrowski moved school.");
    assertThat(refusal(casework.sharedNotes().add(UNIT, audit, note, CommandOptions.now())))
        .contains("“Tilly Zebrowski”");
    assertThat(view(GROUP_MEMBER, audit).caseView().history().toString()).doesNotContain("Tilly");

    AuditFormView form = casework.audits().form(SCHOOLS, audit, "education", FIRST).orElseThrow();
    MultivaluedMap<String, String> typed = new MultivaluedHashMap<>();
    typed.putSingle("answer-impact", "Tilly now attends.");
    Document page =
        render(
            "form",
            form.of(),
            AuditFormPage.toAnswer(form),
            new FormView(
                new FormData(typed), List.of(FieldError.input("answer-impact", "Check it")), ""));
    assertThat(page.text()).contains("Write “Subject 1” rather than a name");
    done(
        casework
            .audits()
            .execute(
                SCHOOLS,
                audit,
                new AnswerAudit(
                    "education",
                    FIRST,
                    List.of(given("impact", "Nurse Tilly visits.", "")),
                    true,
                    true,
                    true),
                NOW.with(Strictness.PARTIAL)));
  }

  @Test
  void every_template_of_a_matters_documents_can_be_downloaded() {
    for (TenantUser unit : List.of(UNIT, MK_UNIT)) {
      assertThat(
              casework.partnerships().caller(unit).orElseThrow().framework().matterTypes().stream()
                  .flatMap(
                      type ->
                          ReviewDocument.of(type).stream()
                              .filter(document -> !document.rules().template().isEmpty())
                              .map(
                                  document ->
                                      casework
                                          .documents()
                                          .template(
                                              unit,
                                              Optional.empty(),
                                              type.id(),
                                              DocumentTemplate.idOf(document)))))
          .allMatch(Optional::isPresent);
    }
    assertThat(
            casework
                .documents()
                .template(
                    UNIT, Optional.empty(), "multi-agency-audit", "document-audit-report-document"))
        .isPresent();
  }

  @Test
  void the_report_shows_the_grid_and_its_editor_offers_answers_to_quote() {
    String audit = sentToSchoolsAndPolice();
    done(
        execute(
            SCHOOLS,
            audit,
            new AnswerAudit(
                "education",
                FIRST,
                List.of(given("overall", "Good", "Prompt <action>.")),
                true,
                true)));
    AuditReport report = casework.auditReports().view(UNIT, audit).orElseThrow();
    AuditReportPage page = AuditReportPage.of(report, "analysis");

    Document whole = render("report", report.view(), page);
    assertThat(whole.select(".cd-passage__figures").text()).startsWith("1 of 2 audit forms");
    assertThat(whole.select(".cd-passage__bars tr:has(.f-navy)").text()).isEqualTo("Good 1");
    assertThat(whole.select(".cd-passage__total .cd-passage__number").text()).isEqualTo("0 1 0 0");
    Document editor = render("editor", report.view(), page);
    assertThat(editor.select(".cd-editor__sources").text()).contains("Prompt <action>.");
    assertThat(editor.select(".cd-editor__outline").text()).contains("Add at least one finding");
  }

  @Test
  void a_subject_can_be_erased() {
    String audit = sentToSchoolsAndPolice();
    JournalEntry added =
        view(UNIT, audit).caseView().history().stream()
            .filter(entry -> entry.event() instanceof AuditEvent.AuditSubjectRecorded)
            .findFirst()
            .orElseThrow();
    assertThat(added.event().answers().values())
        .hasSize(2)
        .allMatch(Value.Personal.class::isInstance);

    done(
        casework
            .cases()
            .execute(
                UNIT,
                audit,
                new ErasureCommand.Erase(
                    List.of(new ErasureCommand.Erase.Answer(added.sequence(), AuditFields.NAME)),
                    "Asked to."),
                NOW));

    assertThat(view(SCHOOLS, audit).audit().subjects())
        .extracting(AuditSubject::name)
        .containsExactly("Erased");
  }

  @Test
  void a_self_assessment_keeps_both_grades_and_carries_the_answers_forward() {
    String first = selfAssessment(Set.of("org-1", "org-2"));
    assertThat(
            refusal(
                execute(
                    ACADEMY, first, answers("org-1", AuditSubject.SELF, "training", "Fully met"))))
        .contains("needs the evidence");
    done(
        execute(
            ACADEMY,
            first,
            new AnswerAudit(
                "org-1",
                AuditSubject.SELF,
                List.of(given("training", "Fully met", "Everyone is trained.")),
                true,
                true)));
    assertThat(
            refusal(
                execute(
                    MK_UNIT,
                    first,
                    new AuditCommand.ModerateAudit(
                        "org-1", List.of(given("training", "Partly met", ""))))))
        .contains("reason");

    AuditView moderated =
        done(
            execute(
                MK_UNIT,
                first,
                new AuditCommand.ModerateAudit(
                    "org-1", List.of(given("training", "Partly met", "Volunteers are not.")))));

    assertThat(
            render("audit", moderated, AuditPage.of(moderated, "")).select(".cd-audit-grid").text())
        .contains("Fully met", "Moderated: Partly met");
    AuditFormView toModerate =
        casework.audits().form(MK_UNIT, first, "org-1", AuditSubject.SELF).orElseThrow();
    assertThat(
            render(
                    "moderation",
                    moderated,
                    AuditFormPage.toModerate(toModerate),
                    filled(
                        AuditAnswerFields.prefill(moderated.audit(), toModerate::moderatedAnswer)))
                .select("input[checked]")
                .val())
        .isEqualTo("Partly met");
    assertThat(
            refusal(
                execute(
                    ACADEMY,
                    first,
                    new AnswerAudit("org-1", AuditSubject.SELF, List.of(), false, true))))
        .contains("moderated");
    String second = selfAssessment(Set.of("org-1", "org-2"));
    AuditFormView next =
        casework.audits().form(ACADEMY, second, "org-1", AuditSubject.SELF).orElseThrow();
    assertThat(next.answers().get("training"))
        .isEqualTo(new AuditAnswer("Fully met", "Everyone is trained.", ""));
    assertThat(
            render(
                    "form",
                    next.of(),
                    AuditFormPage.toAnswer(next),
                    filled(AuditAnswerFields.prefill(next.of().audit(), next::to)))
                .text())
        .contains("Last time: Fully met. Moderated: Partly met.");
    assertThat(
            casework
                .audits()
                .form(user("mk-together", "sunil-mehra"), second, "org-2", AuditSubject.SELF)
                .orElseThrow()
                .lastTime())
        .isEmpty();
    assertThat(view(MK_UNIT, second).audit().form("org-1", AuditSubject.SELF))
        .as("nothing counts until it is sent")
        .isEmpty();
  }

  /** The suite sends 10 of the forms; {@code -Dcandour.audit.forms=300} sends them all. */
  @Test
  @Tag("long")
  void a_self_assessment_goes_to_300_organisations() throws UnreadableTableException {
    String names =
        IntStream.range(0, 300)
            .mapToObj(number -> "School " + number)
            .collect(Collectors.joining("\n", "Name\n", ""));
    done(
        casework
            .organisations()
            .importer(MK_UNIT, false)
            .orElseThrow()
            .confirm(
                TableReader.read(names.getBytes(StandardCharsets.UTF_8)),
                new ImportChoices(
                    Map.of(),
                    Map.of(new ImportChoices.ColumnText("agency", ""), "education"),
                    Set.of())));
    List<String> schools = IntStream.range(3, 303).mapToObj(number -> "org-" + number).toList();
    String audit = selfAssessment(Set.copyOf(schools));
    List<Given> answers =
        view(MK_UNIT, audit).audit().gradedQuestions().stream()
            .map(question -> given(question.id(), "Mostly met", "Invented evidence. ".repeat(20)))
            .toList();
    int forms = Integer.getInteger("candour.audit.forms", 10);
    for (String school : schools.subList(0, forms)) {
      done(
          execute(MK_UNIT, audit, new AnswerAudit(school, AuditSubject.SELF, answers, true, true)));
    }

    AuditView view = view(MK_UNIT, audit);
    Document page = render("audit", view, AuditPage.of(view, ""));
    assertThat(page.select(".cd-audit-grid tbody tr")).hasSize(300);
    assertThat(page.select(".cd-audit-grid thead .cd-sub")).hasSameSizeAs(answers);
    assertThat(page.text()).contains(forms + " of 300 received");
  }

  private static String open(int subjects) {
    Value text = new Value.Text("Invented.");
    String audit =
        done(casework
                .matters()
                .open(
                    LEAD,
                    "multi-agency-audit",
                    Map.of(
                        "title",
                        text,
                        "audit-of",
                        new Value.Choice("child"),
                        "scope",
                        text,
                        "timescale",
                        text,
                        "deadline",
                        deadline()),
                    NOW))
            .reference();
    for (int number = 1; number <= subjects; number++) {
      done(
          execute(
              LEAD,
              audit,
              new RecordAuditSubject(
                  Optional.empty(), "Child " + number, Optional.of(TODAY.minusYears(9)), "")));
    }
    return audit;
  }

  private static String sentToSchoolsAndPolice() {
    String audit = open(1);
    send(UNIT, audit, "returns", Set.of("education", "west-midlands-police"));
    return audit;
  }

  private static String selfAssessment(Set<String> organisations) {
    String audit =
        done(casework
                .matters()
                .open(
                    MK_UNIT,
                    "section-11-audit",
                    Map.of("title", new Value.Text("Invented"), "assessments-due", deadline()),
                    NOW))
            .reference();
    send(MK_UNIT, audit, "self-assessments", organisations);
    return audit;
  }

  private static Value deadline() {
    return new Value.Moment(new OnDate(TODAY.plusDays(20)));
  }

  private static void send(TenantUser by, String audit, String step, Set<String> agencies) {
    done(casework.returnRequests().execute(by, audit, request(step, agencies), NOW));
  }

  private static ReturnRequestCommand request(String step, Set<String> agencies) {
    return new ReturnRequestCommand.RequestReturns(
        REVIEW,
        step,
        agencies,
        List.of(),
        Map.of(),
        Map.of(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Map.of(),
        true);
  }

  /** Sends a form with one answer, and no information on the other questions. */
  private static AuditCommand answers(
      String agency, String subject, String question, String answer) {
    return new AnswerAudit(agency, subject, List.of(given(question, answer, "")), true, true);
  }

  private static Given given(String question, String answer, String evidence) {
    return new Given(question, Optional.of(answer), Optional.of(evidence), Optional.empty());
  }

  private static Outcome<AuditView> execute(TenantUser by, String audit, AuditCommand command) {
    return casework.audits().execute(by, audit, command, NOW);
  }

  private static AuditView view(TenantUser reader, String audit) {
    return casework.audits().view(reader, audit).orElseThrow();
  }

  @Test
  void the_report_offers_to_add_a_finding_and_says_that_its_text_is_not_one() {
    String audit = open(1);
    send(UNIT, audit, "returns", Set.of("education"));
    AuditReport report = casework.auditReports().view(UNIT, audit).orElseThrow();
    AuditReportPage page = AuditReportPage.of(report, "analysis");

    assertThat(render("editor", report.view(), page).text())
        .contains("Add a finding", "It does not record a finding");
    assertThat(page.editor().destinations().get("add-finding")).contains("form=report-finding");
  }

  private static FormView filled(FormData data) {
    return new FormView(data, List.of(), "");
  }

  private static Document render(String template, AuditView view, Object page) {
    return render(template, view, page, FormView.empty());
  }

  private static Document render(String template, AuditView view, Object page, FormView form) {
    return Jsoup.parse(
        RenderedPages.render(
            "audit/" + template + ".vm", CaseHeader.subpage(view.caseView(), "Audit"), page, form));
  }

  private static TenantUser user(String partnership, String person) {
    return new TenantUser(new PartnershipId(partnership), new PersonId(person));
  }
}
