package org.candour.web.assurance.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.doStepFor;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.recommend;
import static org.candour.deploy.fixture.Commands.requestReturns;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.candour.application.Casework;
import org.candour.application.assurance.audit.AuditFormView;
import org.candour.application.assurance.audit.AuditReport;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.AuditCommand.AnswerAudit;
import org.candour.application.common.command.AuditCommand.Asked;
import org.candour.application.common.command.AuditCommand.Given;
import org.candour.application.common.command.AuditCommand.RecordAuditSubject;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.messaging.mail.OutboxRepository;
import org.candour.application.messaging.mail.OutboxRow;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.application.reviews.reports.PaperDispatch;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.demo.DemoFixture;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.AuditAnswer;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.audit.AuditSubject;
import org.candour.web.cases.AgencyRequestCard;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.RequestOptions;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Audits, in the demo partnerships")
class AuditTest {
  private static final LocalDate TODAY = LocalDate.of(2026, 6, 10);

  private static final String FIRST = "subject-1";
  private static final TenantUser UNIT = user("dudley", "angela-dunn");
  private static final TenantUser LEAD = user("dudley", "malik-rowe");
  private static final TenantUser SCHOOLS = user("dudley", "peter-lowe");
  private static final TenantUser POLICE = user("dudley", "jo-stanton");
  private static final TenantUser GROUP_MEMBER = user("dudley", "tessa-crane");
  private static final TenantUser MK_UNIT = user("mk-together", "grace-adeyemi");
  private static final TenantUser ACADEMY = user("mk-together", "nina-calloway");

  @AutoClose
  private static final DemoFixture demo = DemoFixture.withPeople("dudley", "mk-together");

  private static final Casework casework = demo.casework;

  @BeforeAll
  static void start() {
    demo.setEmail(UNIT, LEAD.person(), "Malik Rowe", "malik@example.org");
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
    assertRefused(
        casework
            .returnRequests()
            .execute(UNIT, audit, requestReturns("returns", Set.of("icb")), NOW),
        "at least one subject");
    done(execute(LEAD, audit, subject("Sam O'Neil", TODAY.minusYears(9))));

    assertRefused(execute(LEAD, audit, subject(" sam  o’neil")), "already in the audit");
    assertRefused(execute(LEAD, audit, subject("Al", TODAY.plusDays(1))), "future");
    assertRefused(execute(GROUP_MEMBER, audit, subject("Al")), "Only the audit lead");
    done(execute(LEAD, audit, subject("Sam O'Neil", TODAY.minusYears(4))));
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
        .select("form.cd-form")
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
    assertRefused(
        execute(UNIT, audit, new AuditCommand.CopyAuditQuestions(earlier)), "has been sent");
  }

  @Test
  void always_asks_for_evidence_of_impact() {
    assertRefused(
        execute(
            LEAD,
            open(1),
            new AuditCommand.SetAuditQuestions(
                List.of(new Asked(Optional.empty(), "What happened?", AuditQuestion.Kind.OPEN)),
                List.of())),
        "Every audit must ask",
        "improved outcomes");
  }

  @Test
  void refuses_blank_bare_and_evasive_answers_but_takes_no_information() {
    String audit = sentToSchoolsAndPolice();

    assertRefused(
        execute(SCHOOLS, audit, new AnswerAudit("education", FIRST, List.of(), false, true)),
        "Question 1 has no answer",
        "Question 7 has no answer");
    assertRefused(answerForSchools(SCHOOLS, audit, "voice", "Yes."), "more than a yes or no");
    assertRefused(
        answerForSchools(SCHOOLS, audit, "voice", "Not known"), "No information available");
    assertRefused(answerForSchools(SCHOOLS, audit, "contacts", "a few"), "needs a number");
    assertRefused(answerForSchools(SCHOOLS, audit, "overall", "Fine"), "one of the grades");
    assertThat(
            done(answerForSchools(SCHOOLS, audit, "voice", "no information available"))
                .audit()
                .form("education", FIRST)
                .orElseThrow()
                .isNil())
        .isTrue();
  }

  @Test
  void asks_the_sender_to_confirm_a_negative_number_and_guesses_no_other_limit() {
    String audit = sentToSchoolsAndPolice();

    assertRefused(answerForSchools(SCHOOLS, audit, "contacts", "-3"), "negative number");
    AuditFormView form = formOf(SCHOOLS, audit, "education", FIRST);
    assertThat(
            Stream.of("-3", "3")
                .map(
                    typed ->
                        render(
                                "form",
                                form.of(),
                                AuditFormPage.toAnswer(form),
                                filled(FormData.empty().with("answer-contacts", typed)))
                            .select("input[name=negatives]")
                            .size()))
        .containsExactly(1, 0);
    done(answerForSchools(SCHOOLS, audit, "contacts", "150"));
    List<Given> negative = List.of(given("contacts", "-3", ""));
    assertThat(
            done(execute(
                    SCHOOLS,
                    audit,
                    new AnswerAudit("education", FIRST, negative, true, true, true)))
                .audit()
                .form("education", FIRST)
                .orElseThrow()
                .answers())
        .extractingByKey("contacts")
        .extracting(AuditAnswer::answer)
        .isEqualTo("-3");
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

    AuditFormView form = formOf(SCHOOLS, audit, "education", FIRST);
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
    assertThat(formOf(UNIT, audit, "education", FIRST).answers().toString())
        .doesNotContain("Seen alone");
    assertThat(render("request", form.of(), AuditPage.of(form.of(), "")).text())
        .contains("Subject 1: Child 1");
  }

  @Test
  void an_agency_reads_no_other_answers_before_its_own_and_a_group_reads_no_names() {
    String audit = sentToSchoolsAndPolice();
    done(answerForSchools(SCHOOLS, audit, "voice", "Seen alone twice."));

    assertThat(casework.audits().form(POLICE, audit, "education", FIRST)).isEmpty();
    assertThat(view(POLICE, audit).caseView().history().toString())
        .contains("Child 1")
        .doesNotContain("Seen alone");
    assertThat(view(GROUP_MEMBER, audit).caseView().history().toString())
        .contains("Seen alone")
        .doesNotContain("Child 1");
    assertThat(answerForSchools(POLICE, audit, "voice", "Never seen."))
        .isInstanceOf(Outcome.NotFound.class);
    assertRefused(answerForSchools(GROUP_MEMBER, audit, "voice", "Never seen."), "your own agency");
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
        demo.store.inIdempotentTransaction(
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
    assertRefused(answerForSchools(SCHOOLS, audit, "overall", "Good"), "shared with");
    assertRefused(
        execute(
            SCHOOLS,
            audit,
            new AuditCommand.UpdateAuditConcern(concern, "Duty team", Optional.empty(), "")),
        "date");
    assertRefused(
        execute(
            SCHOOLS,
            audit,
            new AuditCommand.UpdateAuditConcern(concern, "", Optional.empty(), "Fine.")),
        "Only the audit lead");
    done(
        execute(
            SCHOOLS,
            audit,
            new AuditCommand.UpdateAuditConcern(concern, "Duty team", Optional.of(TODAY), "")));
    done(answerForSchools(SCHOOLS, audit, "overall", "Good"));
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
  void a_return_cannot_be_completed_without_its_forms() {
    String audit = sentToSchoolsAndPolice();
    CaseCommand tick = doStepFor("education", "returns", Map.of());

    assertRefused(demo.attempt(SCHOOLS, audit, tick), "answering the audit’s questions");
  }

  @Test
  void a_subjects_name_is_queried_in_an_answer_and_refused_in_a_step() {
    String audit = open(0);
    done(execute(LEAD, audit, subject("Tilly Zebrowski")));
    send(UNIT, audit, "returns", Set.of("education", "icb"));
    assertRefused(answerForSchools(SCHOOLS, audit, "impact", "Tilly now attends."), "“Tilly”");
    PaperDispatch report =
        new PaperDispatch(
            new GeneratedPaper("Report", "", List.of()),
            audit,
            new ReviewStepKey("review-1", "audit-report"),
            "audit-report-document",
            true);
    assertThat(report.attach(UNIT, demo.attachments, NOW)).isEmpty();
    assertRefused(
        casework
            .cases()
            .execute(
                UNIT,
                audit,
                doStep(
                    "audit-report",
                    Map.of("event-conclusions", words("Tilly Zebrowski was missed."))),
                NOW.reportedAt(new OnDate(TODAY))),
        "“Tilly Zebrowski”");
    NoteCommand.AddCaseNote note = new NoteCommand.AddCaseNote("Tilly Zebrowski moved school.");
    assertRefused(casework.sharedNotes().add(UNIT, audit, note, NOW), "“Tilly Zebrowski”");
    assertThat(view(GROUP_MEMBER, audit).caseView().history().toString()).doesNotContain("Tilly");

    AuditFormView form = formOf(SCHOOLS, audit, "education", FIRST);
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
                    true),
                NOW.confirmingMatches("The nurse is not the child.")));
  }

  @Test
  void every_template_of_a_matters_documents_can_be_downloaded() {
    for (TenantUser unit : List.of(UNIT, MK_UNIT)) {
      assertThat(
              demo.caller(unit).framework().matterTypes().stream()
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
            evidenced("education", FIRST, given("overall", "Good", "Prompt <action>."))));
    AuditReport report = casework.auditReports().view(UNIT, audit).orElseThrow();
    AuditReportPage page = AuditReportPage.of(report, "analysis");

    Document whole = render("report", report.view(), page);
    assertThat(whole.select(".cd-passage__figures").text()).startsWith("1 of 2 audit forms");
    assertThat(whole.select(".cd-passage__bars tr:has(.f-navy)").text()).isEqualTo("Good 1");
    assertThat(whole.select(".cd-passage__total .cd-passage__number").text()).isEqualTo("0 1 0 0");
    Document editor = render("editor", report.view(), page);
    assertThat(editor.select(".cd-editor__sources").text()).contains("Prompt <action>.");
    assertThat(editor.select(".cd-pick").text()).contains("Add at least one finding");
    assertThat(editor.text()).contains("Add a finding", "It does not record a finding");
    assertThat(page.editor().destinations().get("add-finding")).contains("form=report-finding");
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

    demo.onCase(UNIT, audit, erasure(added.sequence(), AuditFields.NAME));

    assertThat(view(SCHOOLS, audit).audit().subjects())
        .extracting(AuditSubject::name)
        .containsExactly("Erased");
  }

  @Test
  void a_self_assessment_can_be_given_more_time() {
    String audit = selfAssessment(Set.of("org-1"));
    CaseView own = casework.cases().view(ACADEMY, audit).orElseThrow();
    ReturnView request =
        casework.returns().view(ACADEMY, AgencyRequestCard.outstanding(own).get(0)).orElseThrow();
    assertThat(RequestOptions.of(request).moreTime()).endsWith("/self-assessments/org-1/more-time");

    LocalDate until = TODAY.plusDays(30);
    done(
        casework
            .returnRequests()
            .change(
                ACADEMY,
                audit,
                new ReturnChangeCommand.RequestMoreTime(
                    "review-1", "self-assessments", "org-1", until, "Exams."),
                NOW));
    CaseView asked = casework.cases().view(MK_UNIT, audit).orElseThrow();
    assertThat(asked.tasks())
        .anyMatch(shown -> shown.own() && shown.task().name().endsWith("for more time"));
    long proposal = ReturnProposal.pendingIn(asked.assessment(), asked.history()).get(0).sequence();
    done(
        casework
            .returnRequests()
            .change(
                MK_UNIT,
                audit,
                new ReturnChangeCommand.AnswerReturnProposal(
                    "review-1",
                    "self-assessments",
                    "org-1",
                    proposal,
                    true,
                    Optional.empty(),
                    "",
                    false),
                NOW));

    assertThat(
            AgencyReturn.find(
                    casework.cases().view(ACADEMY, audit).orElseThrow().assessment(),
                    "review-1",
                    "self-assessments",
                    "org-1")
                .flatMap(AgencyReturn::dueDate))
        .contains(until);
  }

  @Test
  void a_self_assessment_keeps_both_grades_and_carries_the_answers_forward() {
    String first = selfAssessment(Set.of("org-1", "org-2"));
    assertRefused(
        execute(ACADEMY, first, answers("org-1", AuditSubject.SELF, "training", "Fully met")),
        "needs the evidence");
    done(
        execute(
            ACADEMY,
            first,
            evidenced(
                "org-1",
                AuditSubject.SELF,
                given("training", "Fully met", "Everyone is trained."))));
    assertRefused(
        execute(
            MK_UNIT,
            first,
            new AuditCommand.ModerateAudit("org-1", List.of(given("training", "Partly met", "")))),
        "reason");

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
    AuditFormView toModerate = formOf(MK_UNIT, first, "org-1", AuditSubject.SELF);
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
    assertRefused(
        execute(
            ACADEMY, first, new AnswerAudit("org-1", AuditSubject.SELF, List.of(), false, true)),
        "moderated");
    String second = selfAssessment(Set.of("org-1", "org-2"));
    AuditFormView next = formOf(ACADEMY, second, "org-1", AuditSubject.SELF);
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
            formOf(user("mk-together", "sunil-mehra"), second, "org-2", AuditSubject.SELF)
                .lastTime())
        .isEmpty();
    assertThat(view(MK_UNIT, second).audit().form("org-1", AuditSubject.SELF))
        .as("nothing counts until it is sent")
        .isEmpty();
  }

  @Test
  void a_promise_reaches_the_report_once_every_form_is_in_and_is_offered_to_the_plan() {
    String promise = "Train all staff by June.";
    String audit = selfAssessment(Set.of("icb", "tvp"));
    Given training =
        new Given(
            "training", Optional.of("Not met"), Optional.of("Half are."), Optional.of(promise));
    done(execute(MK_UNIT, audit, evidenced("icb", AuditSubject.SELF, training)));
    assertThat(casework.auditReports().paper(MK_UNIT, audit).orElseThrow().toString())
        .contains("None was moderated")
        .doesNotContain(promise);

    Given met = given("training", "Fully met", "All are.");
    AuditView all = done(execute(MK_UNIT, audit, evidenced("tvp", AuditSubject.SELF, met)));

    assertThat(casework.auditReports().paper(MK_UNIT, audit).orElseThrow().toString())
        .contains(promise)
        .doesNotContain("Half are.");
    assertThat(render("audit", all, AuditPage.of(all, "")).select("#promises a").eachAttr("href"))
        .singleElement()
        .asString()
        .endsWith("/actions/add?organisation=icb&standard=training");

    demo.onCase(MK_UNIT, audit, recommend("Train.", agreed(promise, "icb", TODAY.plusDays(9))));
    AuditView planned = view(MK_UNIT, audit);
    assertThat(render("audit", planned, AuditPage.of(planned, "")).select("#promises").text())
        .contains("In the action plan")
        .doesNotContain("Add to");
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
    Value text = words("Invented.");
    String audit =
        demo.openMatter(
            LEAD,
            "multi-agency-audit",
            Map.of(
                "title",
                text,
                "audit-of",
                choice("child"),
                "scope",
                text,
                "timescale",
                text,
                "deadline",
                deadline()));
    for (int number = 1; number <= subjects; number++) {
      done(execute(LEAD, audit, subject("Child " + number, TODAY.minusYears(9))));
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
        demo.openMatter(
            MK_UNIT,
            "section-11-audit",
            Map.of("title", words("Invented"), "assessments-due", deadline()));
    send(MK_UNIT, audit, "self-assessments", organisations);
    return audit;
  }

  private static Value deadline() {
    return date(TODAY.plusDays(20));
  }

  private static void send(TenantUser by, String audit, String step, Set<String> agencies) {
    done(casework.returnRequests().execute(by, audit, requestReturns(step, agencies), NOW));
  }

  /** Sends a form with one answer, and no information on the other questions. */
  private static AuditCommand answers(
      String agency, String subject, String question, String answer) {
    return evidenced(agency, subject, given(question, answer, ""));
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

  private static AuditCommand subject(String name) {
    return new RecordAuditSubject(Optional.empty(), name, Optional.empty(), "");
  }

  private static AuditCommand subject(String name, LocalDate born) {
    return new RecordAuditSubject(Optional.empty(), name, Optional.of(born), "");
  }

  private static Outcome<AuditView> answerForSchools(
      TenantUser by, String audit, String question, String answer) {
    return execute(by, audit, answers("education", FIRST, question, answer));
  }

  private static AuditCommand evidenced(String agency, String subject, Given answer) {
    return new AnswerAudit(agency, subject, List.of(answer), true, true);
  }

  private static AuditFormView formOf(
      TenantUser reader, String audit, String agency, String subject) {
    return casework.audits().form(reader, audit, agency, subject).orElseThrow();
  }
}
