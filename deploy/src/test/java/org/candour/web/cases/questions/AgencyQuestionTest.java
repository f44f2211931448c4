package org.candour.web.cases.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.RenderedPages.html;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.done;

import jakarta.servlet.http.HttpServletRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.cases.AgenciesToTell;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.QuestionCommand.AskQuestion;
import org.candour.application.common.command.QuestionCommand.ChaseQuestion;
import org.candour.application.common.command.QuestionCommand.ReplyToQuestion;
import org.candour.application.common.command.QuestionCommand.RestrictReply;
import org.candour.application.common.command.QuestionCommand.WithdrawQuestion;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.work.log.LogService;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.TestNode;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyQuestion.Status;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.tasks.Task;
import org.candour.proof.ByteString;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FormData;
import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The demo's reviewer asks a trust that sent a return, and the police, who sent a nil return. */
@Tag("database")
@SuppressWarnings("UnnecessaryAssignment") // no container injects the services
class AgencyQuestionTest {
  private static final PartnershipId MK = new PartnershipId("mk-together");
  private static final TenantUser MANAGER = user("grace-adeyemi");
  private static final TenantUser REVIEWER = user("miriam-aldous");
  private static final TenantUser NURSE = user("nia-nurse");
  private static final TenantUser OFFICER = user("olu-officer");
  private static final String QUESTION = "Who answered the telephone that night?";
  private static final String REPLY = "Zelda Quorn rang twice from the harbour office.";

  @AutoClose private static final DemoFixture original = DemoFixture.withPeople(MK.value());
  private static String reference;

  @AutoClose private final DemoFixture demo = original.copy(MK.value());
  private final QuestionService service =
      new QuestionService(demo.store, demo.cache, demo.clock, TestNode.STORAGE);

  private static TenantUser user(String person) {
    return new TenantUser(MK, new PersonId(person));
  }

  @BeforeAll
  static void start() {
    reference = original.run(MK, DemoFixture.scriptWith(MK, "appoint-reviewer"));
    nameContact(NURSE, "cnwl");
    nameContact(OFFICER, "tvp");
  }

  private static void nameContact(TenantUser contact, String agency) {
    PersonId person = contact.person();
    original.setEmail(MANAGER, person, person.value(), person.value() + "@example.org");
    original.appoint(MANAGER, person, agency, new WorksFor(agency), original.clock.today());
    original.onAccess(
        MANAGER, reference, new AccessCommand.AddRepresentative(person, agency, true));
  }

  private Outcome<CaseQuestions> attempt(TenantUser user, QuestionCommand command) {
    return service.execute(user, reference, command, NOW);
  }

  private AskQuestion question(String text, String... agencies) {
    return new AskQuestion(Set.of(agencies), text, demo.clock.today().plusDays(7));
  }

  private long ask(String agency) {
    List<AgencyQuestion> all = done(attempt(REVIEWER, question(QUESTION, agency))).all();
    return all.get(all.size() - 1).id();
  }

  private static ReplyToQuestion reply(long id, boolean restricted, String... uploads) {
    return new ReplyToQuestion(
        id, REPLY, List.of(uploads), restricted, Optional.empty(), Optional.of(true));
  }

  private CaseQuestions seenBy(TenantUser user) {
    return service.view(user, reference).orElseThrow();
  }

  private String history(TenantUser user) {
    return List.copyOf(demo.view(user, reference).history()).toString();
  }

  private List<String> tasks(TenantUser user) {
    return demo
        .casework
        .home()
        .tasks(user, ListRows.WorkFilter.Due.ALL, 1, false)
        .orElseThrow()
        .page()
        .rows()
        .stream()
        .filter(task -> task.reference().equals(reference))
        .map(ListedTask::name)
        .toList();
  }

  /** Returns who is now emailed that an agency has replied, each with the email's words. */
  private List<String> replyMails() {
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK).stream()
        .flatMap(mail -> mail.items().stream().map(item -> mail.person() + " " + item))
        .filter(line -> line.contains("has replied to your question"))
        .toList();
  }

  private List<MailItem> mailTo(TenantUser user) {
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK).stream()
        .filter(mail -> mail.person().equals(user.person()))
        .flatMap(mail -> mail.items().stream())
        .filter(item -> item.subject().contains("Reply to a question"))
        .toList();
  }

  private String pack(TenantUser reader) throws IOException {
    var target = new PackTarget.OfReview(reference, REVIEW);
    demo.packPdfs.run("node", true);
    assertThat(demo.packs.requestPdf(reader, target, 1)).isPresent();
    demo.packPdfs.run("node", true);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    demo.packs.open(reader, target, 1).orElseThrow().content().writeTo(file);
    try (PDDocument pdf = Loader.loadPDF(file.toByteArray())) {
      return new PDFTextStripper().getText(pdf).replaceAll("\\s+", " ");
    }
  }

  @Test
  void is_a_task_with_an_email_reminders_and_a_chase_until_it_is_answered() {
    long id = ask("tvp");
    assertThat(tasks(OFFICER)).containsExactly("Reply to a question");
    assertThat(mailTo(OFFICER))
        .singleElement()
        .asString()
        .contains("questions, " + id)
        .doesNotContain(QUESTION);
    assertThat(tasks(MANAGER)).noneMatch(name -> name.endsWith("reply to a question"));

    List<String> subjects = new ArrayList<>();
    for (int day = 0; day < 9; day++) {
      demo.advance(Duration.ofDays(1));
      demo.casework.reminders().enqueue(MK);
      mailTo(OFFICER).forEach(item -> subjects.add(item.subject()));
    }
    assertThat(subjects)
        .anyMatch(subject -> subject.startsWith("Reminder"))
        .anyMatch(subject -> subject.startsWith("Overdue"));
    assertThat(seenBy(REVIEWER).mostUrgent("tvp").map(AgencyQuestion::status))
        .contains(Status.LATE);
    assertThat(
            QuestionCard.of(seenBy(REVIEWER), seenBy(REVIEWER).find(id).orElseThrow()).toString())
        .containsPattern("\\d days? overdue")
        .containsPattern("Was due \\d+ Jun\\b");
    assertThat(demo.casework.waiting().list(MANAGER, false, 1).orElseThrow().page().rows())
        .anyMatch(item -> item.row().overdue() && item.task().kind() == Task.Kind.ANSWER_QUESTION);
    done(attempt(REVIEWER, new ChaseQuestion(id)));
    assertThat(mailTo(OFFICER)).hasSize(1);

    done(attempt(OFFICER, reply(id, false)));
    assertThat(tasks(OFFICER)).isEmpty();
    assertThat(tasks(MANAGER)).noneMatch(name -> name.endsWith("reply to a question"));
    assertRefused(attempt(OFFICER, reply(id, false)), "already has a reply");
  }

  @Test
  void has_its_reply_announced_only_to_the_asker_while_they_can_open_the_case() {
    done(attempt(OFFICER, reply(ask("tvp"), false)));
    assertThat(replyMails())
        .singleElement()
        .asString()
        .startsWith(REVIEWER.person().value())
        .contains(reference)
        .doesNotContain(QUESTION, "Quorn", "Police");

    done(attempt(NURSE, reply(ask("cnwl"), false)));
    demo.declareConflict(MANAGER, reference, REVIEWER.person());
    assertThat(replyMails()).isEmpty();
  }

  @Test
  void is_hidden_from_another_agency_and_a_restricted_reply_from_the_reviewer() throws IOException {
    long id = ask("cnwl");
    CaseQuestions own = seenBy(NURSE);
    var letter = new IncomingFile("Call log.txt", new ByteArrayInputStream(new byte[] {'a'}));
    String upload = done(service.upload(own, own.find(id).orElseThrow(), letter)).token();
    assertThat(attempt(OFFICER, reply(id, false))).isInstanceOf(Outcome.NotFound.class);
    assertRefused(attempt(REVIEWER, reply(id, false)), "Only the agency");
    assertRefused(attempt(NURSE, question(QUESTION, "tvp")), "Only the reviewer");
    done(attempt(NURSE, reply(id, true, upload)));
    done(demo.packs.make(MANAGER, new PackTarget.OfReview(reference, REVIEW)));

    assertThat(history(MANAGER)).contains(QUESTION, REPLY, "Call log");
    assertThat(history(NURSE)).contains(QUESTION, REPLY, "Call log");
    assertThat(history(REVIEWER)).contains(QUESTION).doesNotContain("Quorn", "Call log");
    assertThat(pack(REVIEWER))
        .contains(QUESTION, "This reply is withheld")
        .doesNotContain("Quorn", "Call log");
    assertThat(html(page(REVIEWER, id).show()))
        .contains("has restricted this reply")
        .doesNotContain("Quorn", "Call log");
    assertRefused(attempt(MANAGER, question("Is this so? " + REPLY, "tvp")), "has restricted");
    demo.restrict(MANAGER, reference, "agency-information", "cnwl", "what-is-known");
    assertThat(history(REVIEWER)).doesNotContain("Quorn", "Call log");

    done(attempt(NURSE, new RestrictReply(id, false)));
    assertThat(history(REVIEWER)).contains(REPLY, "Call log");
    assertThat(pack(REVIEWER)).contains(REPLY);
    assertThat(history(OFFICER)).doesNotContain(QUESTION, "Quorn", "Call log");
    assertThat(seenBy(OFFICER).all()).isEmpty();

    done(attempt(MANAGER, question("Is this so? " + REPLY, "tvp")));
    done(attempt(NURSE, new RestrictReply(id, true)));
    assertThat(history(OFFICER)).contains("Is this so?").doesNotContain("Quorn");
  }

  @Test
  void warns_the_business_unit_if_no_one_at_the_agency_can_open_the_case() {
    ask("cnwl");
    assertThat(unheld()).doesNotContain("Reply to a question");
    demo.declareConflict(MANAGER, reference, NURSE.person());
    demo.declareConflict(MANAGER, reference, new PersonId("colin-west"));
    ask("cnwl");
    assertThat(unheld()).contains("Reply to a question");
  }

  private String unheld() {
    return List.copyOf(demo.view(MANAGER, reference).permissions().unheld()).toString();
  }

  @Test
  void is_no_task_once_the_case_has_ended_and_a_reply_gets_a_clear_message() throws IOException {
    long id = ask("tvp");
    var passOn = new ReviewCommand.PassOn("Northshire", Optional.empty(), demo.clock.today());
    demo.onCase(MANAGER, reference, passOn, because("They lead it."));
    assertThat(tasks(OFFICER)).isEmpty();
    assertThat(seenBy(MANAGER).find(id).map(AgencyQuestion::status)).contains(Status.LAPSED);
    assertRefused(attempt(MANAGER, question(QUESTION, "tvp")), "has ended");
    assertThat(
            html(
                page(OFFICER, id)
                    .send(FormData.empty().with("holdsInformation", "yes").with("reply", REPLY))))
        .contains("another area", REPLY);
  }

  @Test
  void never_carries_a_hidden_address() {
    Map<String, Value> details =
        Map.of(
            FamilyFields.ADDRESS,
            new Value.Text("4 Quince Lane, Oakby"),
            FamilyFields.HIDE_ADDRESS,
            new Value.YesNo(true));
    AskQuestion question = question("Did you visit 4 Quince Lane?", "tvp");
    done(attempt(REVIEWER, question));
    demo.onCase(MANAGER, reference, new FamilyCommand.ChangeFamilyMember("relative-1", details));
    assertThat(history(OFFICER)).contains("Did you visit").doesNotContain("Quince");
    assertRefused(attempt(REVIEWER, question), "unsafe address");
  }

  @Test
  void outlasts_its_reviewer_and_is_found_and_erased() {
    long id = ask("cnwl");
    long other = ask("tvp");
    String appointment =
        demo.casework
            .commissions()
            .view(MANAGER, reference)
            .orElseThrow()
            .review(REVIEW)
            .orElseThrow()
            .commission()
            .current()
            .get(0)
            .appointed()
            .appointment();
    done(
        demo.casework
            .commissions()
            .execute(
                MANAGER,
                reference,
                new CommissionCommand.RemoveReviewer(REVIEW, appointment, "She is unwell."),
                NOW));
    assertThat(service.view(REVIEWER, reference)).isEmpty();
    done(attempt(MANAGER, new WithdrawQuestion(other)));
    assertThat(tasks(OFFICER)).isEmpty();

    assertRefused(attempt(MANAGER, reply(id, false)), "Enter who gave the reply");
    done(
        attempt(
            MANAGER,
            new ReplyToQuestion(
                id, REPLY, List.of(), false, Optional.of("Nia"), Optional.empty())));
    done(attempt(MANAGER, question("Who is Zelda Quorn?", "tvp")));
    assertThat(demo.recordsAbout(MANAGER, "Zelda Quorn").toString())
        .contains("harbour office", "Who is Zelda");
    demo.eraseText(MANAGER, reference, "Zelda Quorn");
    assertThat(history(MANAGER)).doesNotContain("Quorn");
    assertThat(seenBy(MANAGER).find(id).map(AgencyQuestion::status)).contains(Status.REPLIED);
  }

  @Test
  void is_asked_and_answered_on_its_pages_which_keep_a_refused_reply() throws IOException {
    AskQuestionController asking =
        new AskQuestionController() {
          {
            partnership = MK.value();
            reference = AgencyQuestionTest.reference;
          }

          @Override
          protected TenantUser user() {
            return REVIEWER;
          }
        };
    asking.service = service;
    assertThat(html(asking.form("tvp", ""))).contains("Thames Valley Police", "checked");
    FormData sent =
        FormData.empty()
            .with("agencies", List.of("tvp", "cnwl"))
            .with("agency-question-text", QUESTION);
    assertThat(html(asking.ask(sent.with("dueOn", demo.clock.today().minusDays(1)))))
        .contains("date or a later one", QUESTION);
    assertThat(asking.ask(sent.with("dueOn", demo.clock.today())).getStatus()).isEqualTo(303);

    long id = seenBy(OFFICER).all().get(0).id();
    assertThat(html(page(OFFICER, id).show()))
        .contains(QUESTION, "hold any information?", "Send the reply")
        .doesNotContain("Withdraw");
    var file = new UploadedFormFile("Call log.txt", ByteString.utf8("Two calls."), false);
    assertThat(
            html(page(OFFICER, id, Map.of("file", file)).send(FormData.empty().with("reply", ""))))
        .contains("Select yes if", "Call log.txt");
    FormData yes = FormData.empty().with("holdsInformation", "yes");
    assertThat(html(page(OFFICER, id).send(yes))).contains("or attach a file</a>");
    assertThat(page(OFFICER, id, Map.of("file", file)).send(yes.with("reply", REPLY)).getStatus())
        .isEqualTo(303);
    assertThat(html(page(REVIEWER, id).show()))
        .contains("Yes, we hold information.", REPLY, "Call log.txt")
        .doesNotContain("Restrict this");

    long other = seenBy(NURSE).all().get(0).id();
    assertThat(html(page(NURSE, other).send(FormData.empty())))
        .contains("Enter the reply")
        .doesNotContain("hold any information?");
    assertThat(page(REVIEWER, other).send(FormData.empty().with("do", "withdraw")).getStatus())
        .isEqualTo(303);
    assertThat(html(page(NURSE, other).send(FormData.empty().with("reply", "Too late."))))
        .contains("has been withdrawn", "Too late.");
  }

  private QuestionController page(TenantUser reader, long question) {
    return page(reader, question, Map.of());
  }

  private QuestionController page(
      TenantUser reader, long question, Map<String, UploadedFormFile> files) {
    QuestionController page =
        new QuestionController() {
          {
            partnership = MK.value();
            reference = AgencyQuestionTest.reference;
            request = answering(HttpServletRequest.class, new UploadedFormFile.Selected(files));
          }

          @Override
          protected TenantUser user() {
            return reader;
          }
        };
    page.service = service;
    page.email = new EmailAvailability(answering(Config.class, Optional.empty()));
    page.id = question;
    return page;
  }

  /** Stands in for an object of the server, of which the page asks one thing. */
  private static <T> T answering(Class<T> type, Object answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
  }

  /** Returns each matter that is now emailed, after the name of its recipient. */
  private List<String> allMail() {
    demo.advance(Duration.ofMinutes(10));
    return demo.mail(MK).stream()
        .flatMap(mail -> mail.items().stream().map(item -> mail.person().value() + " " + item))
        .toList();
  }

  @Test
  void tells_only_its_agency_that_it_is_withdrawn() throws IOException {
    long id = ask("tvp");
    allMail();

    page(REVIEWER, id).send(FormData.empty().with("do", "withdraw"));

    assertThat(allMail())
        .isNotEmpty()
        .anyMatch(line -> line.startsWith(OFFICER.person().value()))
        .noneMatch(line -> line.startsWith(NURSE.person().value()) || line.contains(QUESTION))
        .allMatch(line -> line.contains("We have withdrawn our question"));
  }

  @Test
  void has_its_date_changed_on_its_page_and_still_shows_a_date_that_was_missed()
      throws IOException {
    long id = ask("tvp");
    LocalDate first = seenBy(REVIEWER).find(id).orElseThrow().dueOn();
    FormData change = FormData.empty().with("do", "change-date");
    assertThat(html(page(REVIEWER, id).send(change.with("dueOn", first.minusDays(8)))))
        .contains("date or a later one");
    assertThat(html(page(OFFICER, id).send(change.with("dueOn", first.plusDays(1)))))
        .contains("Only the reviewer");
    allMail();

    page(REVIEWER, id).send(change.with("dueOn", first.plusDays(1)));
    assertThat(allMail())
        .filteredOn(line -> line.startsWith(OFFICER.person().value()))
        .singleElement()
        .asString()
        .contains("We have changed the date", first.plusDays(1).getDayOfMonth() + " ")
        .doesNotContain(QUESTION);
    assertThat(html(page(MANAGER, id).show())).doesNotContain("missed the due date");

    demo.advance(Duration.ofDays(10));
    page(MANAGER, id).send(change.with("dueOn", first.plusDays(14)));
    assertThat(seenBy(OFFICER).find(id).map(AgencyQuestion::dueOn)).contains(first.plusDays(14));
    assertThat(seenBy(OFFICER).find(id).map(AgencyQuestion::status)).contains(Status.DUE);
    done(attempt(OFFICER, reply(id, false)));
    assertThat(html(page(MANAGER, id).show()))
        .contains("missed the due date of " + LondonTime.format(first.plusDays(1)))
        .doesNotContain("Change the date");
  }

  @Test
  void shows_a_replys_file_with_the_reply_and_not_with_the_return() throws IOException {
    long id = ask("cnwl");
    CaseQuestions own = seenBy(MANAGER);
    var letter = new IncomingFile("Call log.txt", new ByteArrayInputStream(new byte[] {'a'}));
    String upload = done(service.upload(own, own.find(id).orElseThrow(), letter)).token();
    done(
        attempt(
            MANAGER,
            new ReplyToQuestion(
                id, REPLY, List.of(upload), false, Optional.of("Nia Okoro"), Optional.empty())));

    CaseQuestions after = seenBy(MANAGER);
    CaseView view = after.view();
    List<FileView> files =
        demo.read(MANAGER, request -> FileView.attachedBy(request, view.id(), view.history()));
    assertThat(QuestionCard.of(after, after.find(id).orElseThrow()).toString())
        .contains("Call log.txt", "Given by Nia Okoro");
    assertThat(AgencyReturn.in(view.assessment()))
        .flatMap(sent -> ReceivedReturn.of(view, sent, files).stream().toList())
        .flatMap(ReceivedReturn::files)
        .extracting(FileView::name)
        .doesNotContain("Call log.txt");
    assertThat(files.get(0).provenance())
        .isEqualTo("Sent by Nia Okoro on " + LondonTime.format(demo.clock.today()));
  }

  @Test
  void has_a_reminder_shown_in_the_log_of_the_business_unit_alone() {
    done(attempt(MANAGER, new ChaseQuestion(ask("tvp"))));
    LogService logs = new LogService(demo.store, demo.cache, demo.clock, TestNode.STORAGE);

    assertThat(logs.view(MANAGER, reference).orElseThrow().reminders())
        .anyMatch(known -> known.event() instanceof QuestionEvent.QuestionChased);
    assertThat(logs.view(REVIEWER, reference).orElseThrow().reminders()).isEmpty();
  }

  @Test
  void is_called_off_by_email_when_the_case_is_closed_as_a_mistake() {
    done(attempt(NURSE, reply(ask("cnwl"), false)));
    ask("tvp");
    allMail();
    ask("cnwl");
    AgenciesToTell agencies =
        demo.casework.cases().agenciesToTell(MANAGER, reference, true).orElseThrow();
    assertThat(agencies.emailed()).contains("Thames Valley Police");
    assertThat(agencies.notEmailed()).isNotEmpty().doesNotContain("Thames Valley Police");
    assertThat(
            demo.casework
                .cases()
                .agenciesToTell(MANAGER, reference, false)
                .orElseThrow()
                .notEmailed())
        .contains("Thames Valley Police");
    assertThat(demo.casework.cases().agenciesToTell(OFFICER, reference, true)).isEmpty();

    demo.onCase(
        MANAGER,
        reference,
        new ReviewCommand.VoidCase(Optional.empty(), "Wrong child, Zelda Quorn."),
        because("It was decided in error."));

    assertThat(allMail())
        .filteredOn(line -> line.contains("No longer needed"))
        .anyMatch(line -> line.startsWith(OFFICER.person().value()))
        .noneMatch(line -> line.startsWith(NURSE.person().value()))
        .noneMatch(line -> line.contains("Quorn") || line.contains("mistake"));
    assertThat(demo.view(OFFICER, reference).assessment().closure()).isPresent();
  }
}
