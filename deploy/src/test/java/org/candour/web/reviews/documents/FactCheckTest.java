package org.candour.web.reviews.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.because;
import static org.candour.deploy.fixture.Commands.doStep;
import static org.candour.deploy.fixture.Commands.doStepFor;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.nameAgency;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.date;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.questions.QuestionService;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.publication.PublishingCase;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.commission.Commission;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.steps.DecisionPages;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.reviews.commission.ReviewerPanel;
import org.candour.web.reviews.reporttab.ReportTabPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rae is the reviewer and Mo the business unit. Pat and Pia are police, and Sue is the school. */
@Tag("database")
@DisplayName("A fact check")
class FactCheckTest {
  private static final String REPORT = "report";
  private static final LocalDate DUE = LocalDate.of(2026, 6, 12);
  private static final String SECRET =
      "The informant saw the lodger leave by the canal towpath at midnight";

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();

  private final PublishingCase review = new PublishingCase(installation, "", FactCheckTest::policy);
  private final TenantUser mo = review.user("mo");
  private final String reference = review.reference;
  private final QuestionService questions =
      new QuestionService(review.store, review.cache, review.clock, PublishingCase.STORAGE);

  private static String policy(String policy) {
    return policy
            .replace(
                "agencies:\n",
                "agencies:\n  police: { name: Police }\n  school: { name: Hill School }\n  clinic: { name: Clinic }\n  hospice: { name: Hospice }\n")
            .replace("posts:\n", "posts:\n  author: { name: Reviewer, per review: yes }\n")
            .replace(
                "Report written\n        who: manager",
                "Report written\n        who: author\n        after: [hire]")
            .replace(
                "rule: NS-G-01 } }\n      sign:",
                "rule: NS-G-01, comments from: [each involved agency] } }\n      sign:")
        + """
              hire: { duty: Reviewer appointed, who: manager, appoints: author, rule: NS-G-01 }
              returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, asks: { known: { name: What is known?, takes: text } } }
        papers:
          draft: { name: Draft, review: appraisal, rule: NS-G-01, drawn from: write, seen by: [{ who: manager }, { who: author }, { who: director }] }
        """;
  }

  @BeforeEach
  void involveAgencies() {
    Map.of("pat", "police", "pia", "police", "sue", "school", "rae", "clinic").forEach(this::add);
    review.setEmail(mo, mo.person(), "Mo", "mo@example.org");
    for (String agency : List.of("police", "school")) {
      review.onCase(mo, reference, nameAgency(agency));
    }
    var candidate =
        new CommissionCommand.RecordCandidate(
            REVIEW,
            "Rae",
            Optional.of("rae@example.org"),
            100,
            Optional.empty(),
            Optional.empty(),
            Map.of());
    long sequence = commission(candidate).candidates().get(0).sequence();
    commission(
        new CommissionCommand.AppointReviewer(
            REVIEW, sequence, Optional.empty(), Optional.of("Available."), Map.of(), false));
  }

  private void add(String person, String agency) {
    review.setEmail(mo, new PersonId(person), Sentence.capitalise(person), person + "@example.org");
    review.appoint(
        mo, new PersonId(person), agency, new WorksFor(agency), LocalDate.of(2026, 1, 1));
  }

  private Commission commission(CommissionCommand command) {
    return done(review.casework.commissions().execute(mo, reference, command, NOW))
        .review(REVIEW)
        .orElseThrow()
        .commission();
  }

  private Outcome<DocumentsView> execute(String person, CommentCommand command) {
    return review.casework.documents().execute(review.user(person), reference, command, NOW);
  }

  private Outcome<DocumentsView> propose(int version, String... agencies) {
    return execute(
        "rae",
        new CommentCommand.ProposeFactCheck(
            REVIEW, REPORT, version, List.of(agencies), DUE, "Ask about Quillon."));
  }

  private Outcome<DocumentsView> send(String person, int version, String... agencies) {
    return execute(
        person,
        new CommentCommand.SendFactCheck(
            REVIEW, REPORT, version, List.of(agencies), DUE, "Check Marlowe."));
  }

  private Outcome<DocumentsView> comment(String person, int version, String text) {
    return execute(
        person,
        new CommentCommand.CommentOnDraft(
            REVIEW, REPORT, version, Optional.empty(), text.isEmpty(), "", text));
  }

  private DocumentsView documents(String person) {
    return review.casework.documents().view(review.user(person), reference).orElseThrow();
  }

  private DocumentView report(String person) {
    return documents(person).find(REVIEW, REPORT).orElseThrow();
  }

  private List<String> namesFound(String person) {
    return review
        .casework
        .documents()
        .namesFound(documents(person), report(person))
        .orElse(List.of());
  }

  private String page(String person) {
    return page(person, FactCheckForm.initial(report(person)));
  }

  private String page(String person, FormData data) {
    DocumentsView all = documents(person);
    DocumentPage view =
        DocumentPage.of(
            all,
            report(person),
            List.of(),
            namesFound(person),
            List.of(),
            "",
            () -> review.casework.home().contact(review.user(person), reference));
    Page page = CaseHeader.subpage(all.caseView(), view.name());
    return RenderedPages.render(
        "documents/document.vm", page, view, new FormView(data, List.of(), ""));
  }

  private String reportTab(String person) {
    CaseView view = documents(person).caseView();
    DocumentCard card = DocumentCard.of(view, view.assessment().reviews().get(0), report(person));
    ReportTabPage tab =
        new ReportTabPage(
            CaseHeader.of(view, "/report"),
            "",
            List.of(new ReportTabPage.Review("", List.of(), List.of(card))),
            ReviewerPanel.of(
                review.casework.commissions().view(review.user(person), reference).orElseThrow()),
            List.of(),
            "");
    return RenderedPages.render("reporttab/report.vm", CaseHeader.subpage(view, "Report"), tab);
  }

  private String stage(String person) {
    CaseView view = review.view(review.user(person), reference);
    return new CasePageFactory(view).steps("").reviews().get(0).steps().stage();
  }

  private List<Task.Kind> tasks(String person) {
    return review.view(review.user(person), reference).tasks().stream()
        .filter(VisibleTask::own)
        .map(shown -> shown.task().kind())
        .toList();
  }

  private boolean downloads(String person, int version) {
    String file =
        report("mo").versions().stream()
            .map(DocumentView.Version::version)
            .filter(found -> found.number() == version)
            .findFirst()
            .orElseThrow()
            .file()
            .id();
    return review
        .attachments
        .open(review.user(person), new AttachmentTarget.InCase(reference), file)
        .isPresent();
  }

  private void answer(String comment, boolean accepted, String reply) {
    long sequence =
        report("rae").comments().stream()
            .filter(found -> found.text().equals(comment))
            .findFirst()
            .orElseThrow()
            .entry()
            .sequence();
    done(
        execute(
            "rae", new CommentCommand.AnswerComment(REVIEW, REPORT, sequence, accepted, reply)));
  }

  private PackTarget makePack() {
    PackTarget target = new PackTarget.OfReview(reference, REVIEW);
    done(review.packs.make(mo, target));
    review.packPdfs.run("node", true);
    review.advance(Duration.ofMinutes(1));
    return target;
  }

  /** Returns the title and words of each part of the first pack. */
  private String pack(String person, PackTarget target) {
    return review.packs.view(review.user(person), target, 1).stream()
        .flatMap(pack -> pack.parts().stream())
        .flatMap(
            part ->
                Stream.concat(
                    Stream.of(part.title()),
                    part.passages().stream().flatMap(PlainPassages::texts)))
        .collect(Collectors.joining("\n"));
  }

  private String signOffPage() {
    return DecisionPages.render(review.view(review.user("dee"), reference), REVIEW, "sign");
  }

  /** Returns the recipient and link of each email about the fact check. */
  private List<String> emails() {
    review.advance(Duration.ofHours(1));
    List<String> found = new ArrayList<>();
    for (RenderedMail mail : review.mail(review.partnership)) {
      assertThat(mail.items().toString()).doesNotContain("Nia", "Quillon", "Marlowe");
      mail.items().stream()
          .filter(item -> item.subject().contains("fact"))
          .forEach(
              item ->
                  found.add(
                      mail.person().value()
                          + " "
                          + String.join(
                              "/", item.link().path().subList(2, item.link().path().size()))));
    }
    return found;
  }

  private static String[] linkFor(String... people) {
    return Stream.of(people)
        .map(person -> person + " reviews/review-1/documents/report")
        .toArray(String[]::new);
  }

  @Test
  void that_is_sent_twice_at_once_is_recorded_once() {
    review.attachReport("Nia Alder was seven.");
    done(send("mo", 1, "police", "school"));
    int entries = review.view(mo, reference).history().size();

    done(send("mo", 1, "police", "school"));
    assertThat(review.view(mo, reference).history()).hasSize(entries);
    assertThat(send("rae", 1, "police", "school")).isInstanceOf(Outcome.Refused.class);

    review.waitDays(1);
    done(send("mo", 1, "police", "school"));
    assertThat(review.view(mo, reference).history()).hasSize(entries + 2);
  }

  @Test
  void takes_no_comments_from_someone_who_has_replied_in_another_capacity() {
    review.appoint(
        mo, new PersonId("pat"), "school", new WorksFor("school"), LocalDate.of(2026, 1, 1));
    review.attachReport("Nia Alder was seven.");
    done(send("mo", 1, "police", "school"));
    done(comment("pat", 1, "We came on Tuesday."));

    assertThat(tasks("pat")).contains(Task.Kind.CHECK_FACTS);
    assertThat(page("pat")).contains(">No comments<");
    done(comment("pat", 1, ""));

    assertThat(tasks("pat")).doesNotContain(Task.Kind.CHECK_FACTS);
    assertThat(page("pat")).doesNotContain(">No comments<");
    assertRefused(comment("pat", 1, ""), "already replied");
  }

  @Test
  void runs_from_the_reviewers_choice_to_sign_off() {
    review.attachReport("An early draft.");
    review.attachReport("Nia Alder was seven.");
    assertRefused(send("rae", 2, "police"), "Only the business unit");
    assertRefused(propose(2), "Select the agencies");
    assertRefused(propose(2, "clinic"), "involved in this review");
    assertThat(page("rae")).contains("Ask the business unit to send it").doesNotContain("Clinic");
    done(propose(2, "police"));
    assertThat(downloads("pat", 2)).isFalse();
    assertThat(emails()).containsExactly(linkFor("mo"));
    assertThat(tasks("mo")).containsOnlyOnce(Task.Kind.SEND_FACT_CHECK);
    assertThat(page("mo"))
        .contains("Ask about Quillon.", "Send to agencies", "Do not send")
        .containsPattern("value=\"police\"[^>]* checked");

    done(send("mo", 2, "police", "school"));
    assertThat(tasks("mo")).doesNotContain(Task.Kind.SEND_FACT_CHECK);
    assertThat(emails()).containsExactlyInAnyOrder(linkFor("pat", "pia", "sue"));
    assertThat(tasks("pia")).contains(Task.Kind.CHECK_FACTS);
    assertThat(List.of(downloads("pat", 1), downloads("pat", 2))).containsExactly(false, true);
    assertThat(page("sue"))
        .contains("Reply by 12 June 2026", ">No comments<", "Questions? ")
        .containsSubsequence("Message sent with the draft", "Check Marlowe.")
        .doesNotContain("name check");

    done(comment("pat", 2, "We came on Tuesday."));
    assertRefused(comment("pia", 2, ""), "already replied");
    assertThat(tasks("pia")).doesNotContain(Task.Kind.CHECK_FACTS);
    assertThat(tasks("rae")).contains(Task.Kind.ANSWER_COMMENTS);
    review.advance(Duration.ofHours(1));
    assertThat(review.mail(review.partnership))
        .as("the reviewer is emailed while another agency has yet to reply")
        .anyMatch(mail -> mail.items().toString().contains("There are comments on your draft"));
    long comment = report("rae").comments().get(0).entry().sequence();
    done(
        execute(
            "rae",
            new CommentCommand.AnswerComment(REVIEW, REPORT, comment, true, "Corrected the day.")));
    assertThat(page("pia"))
        .contains("We came on Tuesday.", "Corrected the day.")
        .doesNotContain("Hill School");
    assertThat(page("rae"))
        .containsSubsequence("Police", "1 comment", "Hill School", "Waiting")
        .doesNotContain("Questions? ");
    assertThat(page("sue") + review.view(review.user("sue"), reference).history())
        .doesNotContain("Tuesday", "Corrected", "Quillon", "Police", "police");

    done(review.record("rae", doStep("write"), NOW));
    review.signOff("whole");
    assertThat(downloads("pat", 2)).isFalse();
    assertThat(tasks("sue")).doesNotContain(Task.Kind.CHECK_FACTS);
    assertThat(page("pat"))
        .contains("no longer open", "We came on Tuesday.", ">Accepted<")
        .doesNotContain("Corrected the day.", "Not answered", "replaced version");
    assertThat(report("pat").comments().toString()).doesNotContain("Corrected the day.");
    assertThat(report("sue").comments()).isEmpty();

    assertRefused(comment("sue", 2, "Too late."), "no longer open");
    assertThat(page("sue", FormData.empty().with("text", "Too late.")))
        .contains("has not been sent", "Too late.");
  }

  @Test
  void tells_an_agency_only_what_is_true_of_a_report_that_it_can_no_longer_read() {
    assertThat(reportTab("rae")).contains("Not attached yet");
    long file = review.attachReport("Child A was seven.");
    done(send("mo", 1, "school"));
    done(review.record("rae", doStep("write"), NOW));
    assertThat(stage("mo")).isNotEmpty();
    assertThat(stage("sue")).isEmpty();
    review.signOff("whole");
    done(review.record("mo", doStep("notice"), NOW));
    review.confirmed("Child A", file);
    review.waitDays(7);
    done(review.publicPage.turn(mo, true));
    assertThat(reportTab("sue"))
        .contains("No version is shared with you at present.")
        .doesNotContain("Not attached", "Published");

    done(review.publish(true, ""));
    assertThat(reportTab("sue"))
        .contains("Published.", "/releases/" + review.publicRow().id())
        .doesNotContain("No version");

    done(review.publicPage.turn(mo, false));
    assertThat(reportTab("sue")).doesNotContain("/releases/");
    done(review.publicPage.turn(mo, true));
    done(review.withdraw(true));
    assertThat(reportTab("sue")).doesNotContain("Published", "/releases/");
  }

  @Test
  void puts_objections_and_what_is_still_open_before_those_who_sign_off() {
    review.attachReport("A draft.");
    done(send("mo", 1, "police", "school"));
    done(comment("pat", 1, "We came on Tuesday."));
    done(comment("pat", 1, "We were never told."));
    answer("We came on Tuesday.", true, "Corrected the day.");
    answer("We were never told.", false, "The log shows the call.");
    var question = new QuestionCommand.AskQuestion(Set.of("police"), "Who rang?", DUE);
    done(questions.execute(mo, reference, question, NOW));
    done(review.record("rae", doStep("write"), NOW));
    String check = "is still open. Hill School has not replied (due 12 June 2026).";
    String asked = "A question to Police is still open (due 12 June 2026).";

    assertThat(signOffPage()).contains("versions and comments (1 not accepted)", check, asked);
    PackTarget target = makePack();
    String pack = pack("mo", target);
    assertThat(pack)
        .contains(check, asked, "2 agencies", "2 comments (1 not accepted).")
        .containsSubsequence("final.txt", "We were never told.", "The log shows the call.")
        .doesNotContain("Tuesday");
    assertThat(pack("sue", target)).doesNotContain("never told", "The log", "Police");

    done(comment("sue", 1, "We rang twice."));
    long id = questions.view(mo, reference).orElseThrow().all().get(0).id();
    var withdraw = new QuestionCommand.WithdrawQuestion(id);
    done(questions.execute(mo, reference, withdraw, NOW));
    assertThat(signOffPage())
        .contains("(1 not answered, 1 not accepted)")
        .doesNotContain("still open");
    answer("We rang twice.", false, "There is no record.");
    assertThat(pack("mo", target)).isEqualTo(pack);
  }

  @Test
  void prints_in_a_pack_a_comment_that_had_no_answer() {
    review.attachReport("A draft.");
    done(send("mo", 1, "police", "school"));
    done(comment("pat", 1, "We were never told."));
    done(comment("sue", 1, ""));

    PackTarget target = makePack();
    String pack = pack("mo", target);
    assertThat(pack)
        .containsSubsequence("final.txt", "We were never told.", "Not answered when")
        .doesNotContain("Comment from Hill School");
    assertThat(pack("sue", target)).doesNotContain("never told", "Police");

    answer("We were never told.", true, "Corrected.");
    assertThat(pack("mo", target)).isEqualTo(pack);
  }

  @Test
  void keeps_from_a_pack_the_restricted_words_that_an_objection_quotes() {
    done(
        review.record(
            "pat", doStepFor("police", "returns", Map.of("known", new Value.Text(SECRET))), NOW));
    review.attachReport("A draft.");
    done(send("mo", 1, "police"));
    done(comment("pat", 1, "You left this out. " + SECRET));
    answer("You left this out. " + SECRET, false, "It is outside the terms.");
    PackTarget target = makePack();
    assertThat(pack("rae", target)).contains("You left this out. " + SECRET);

    review.restrict(mo, reference, "returns", "police", "known");
    assertThat(pack("rae", target)).contains("It is outside the terms.").doesNotContain("towpath");
  }

  @Test
  void mentions_an_unanswered_comment_before_publication_without_stopping_it() {
    long file = review.attachReport("Child A was seven.");
    done(send("mo", 1, "police"));
    done(comment("pat", 1, "We came on Tuesday."));
    answer("We came on Tuesday.", true, "Corrected the day.");
    done(review.record("rae", doStep("write"), NOW));
    String mention = "Answer the comments on “Review report”";
    assertThat(review.release().checklist().toString()).doesNotContain(mention);

    done(comment("pat", 1, "We were never told."));
    var decide = new DecisionCommand.Decide(REVIEW, "sign", "whole", Map.of());
    done(review.record("dee", decide, because("It changes nothing.")));
    done(review.record("mo", doStep("notice"), NOW));
    review.confirmed("Child A", file);
    for (String person : List.of("mo", "sam")) {
      assertThat(review.view(person).releases().get(0).checklist().toString()).contains(mention);
    }
    review.waitDays(7);
    done(review.publicPage.turn(mo, true));
    done(review.publish(true, ""));
  }

  @Test
  void is_reminded_and_chased_until_the_agency_replies() {
    review.attachReport("A draft.");
    done(send("mo", 1, "police", "school"));
    done(comment("pat", 1, ""));
    assertThat(emails()).containsExactly(linkFor("sue"));
    done(send("mo", 1, "police", "school"));
    assertThat(emails()).containsExactly(linkFor("sue"));

    review.waitDays(14);
    review.casework.reminders().enqueue(review.partnership);
    assertThat(emails()).containsExactly(linkFor("sue"));
    assertThat(page("rae")).containsSubsequence("Police", "No comments", "Hill School", "Late");
    done(comment("sue", 1, "We rang twice."));
  }

  @Test
  void outlasts_a_new_version_and_the_reviewer_but_not_a_withdrawal() {
    long first = review.attachReport("A draft.");
    done(send("mo", 1, "police", "school"));
    done(propose(1, "police"));
    review.attachReport("A second draft.");
    assertThat(page("mo")).contains("Version 2 has replaced it");
    assertThat(List.of(downloads("pat", 1), downloads("pat", 2))).containsExactly(true, false);
    assertRefused(comment("pat", 2, "Guessing."), "not been sent to you");

    Commission commission = Commission.in(review.view(mo, reference).history(), REVIEW);
    commission(
        new CommissionCommand.RemoveReviewer(
            REVIEW, commission.current().get(0).appointed().appointment(), "Unwell."));
    done(comment("pat", 1, "We came on Tuesday."));
    assertThat(page("pat")).contains("On a replaced version", "Not answered");

    assertThat(tasks("mo")).contains(Task.Kind.ANSWER_COMMENTS, Task.Kind.SEND_FACT_CHECK);

    review.onCase(mo, reference, withdrawEntry(first));
    assertThat(report("sue").versions()).isEmpty();
    assertThat(tasks("sue")).doesNotContain(Task.Kind.CHECK_FACTS);
    assertThat(tasks("mo")).doesNotContain(Task.Kind.SEND_FACT_CHECK);
    assertRefused(comment("sue", 1, "We rang twice."), "Version 1 has been withdrawn");
  }

  @Test
  void warns_of_an_agency_that_has_no_contact() {
    review.onCase(mo, reference, nameAgency("hospice"));
    review.attachReport("A draft.");
    done(send("mo", 1, "hospice", "police"));

    assertThat(review.view(mo, reference).permissions().unheld())
        .filteredOn(work -> work.items().toString().contains("Check the facts"))
        .extracting(work -> work.owner().name())
        .containsExactly("Hospice");
  }

  @Test
  void can_be_declined_and_its_text_found_and_erased() {
    review.attachReport("A draft.");
    done(propose(1, "police"));
    assertRefused(execute("mo", new CommentCommand.DeclineFactCheck(REVIEW, REPORT, "")), "why");
    var decline = new CommentCommand.DeclineFactCheck(REVIEW, REPORT, "Wait for Thackeray.");
    done(execute("mo", decline));
    assertRefused(execute("sam", decline), "No request");
    assertThat(page("rae")).contains("Wait for Thackeray.");
    done(send("mo", 1, "police", "school"));

    for (String name : List.of("Quillon", "Thackeray", "Marlowe")) {
      assertThat(review.recordsAbout(mo, name)).as(name).hasSize(1);
      review.eraseText(mo, reference, name);
      assertThat(review.view(mo, reference).history() + page("pat")).doesNotContain(name);
      assertThat(review.recordsAbout(mo, name)).as(name).isEmpty();
    }
  }

  @Test
  void is_refused_for_a_draft_with_protected_words_which_the_reviewer_is_not_told() {
    done(
        review.record(
            "pat", doStepFor("police", "returns", Map.of("known", new Value.Text(SECRET))), NOW));
    review.restrict(mo, reference, "returns", "police", "known");
    review.onCase(
        mo,
        reference,
        new FamilyCommand.AddRelative(
            Map.of(
                FamilyFields.NAME,
                new Value.Text("Una Alder"),
                FamilyFields.RELATIONSHIP,
                new Value.Choice("mother"),
                FamilyFields.ADDRESS,
                new Value.Text("31 Zennor Rise"),
                FamilyFields.HIDE_ADDRESS,
                new Value.YesNo(true))));
    Map<String, Value> other =
        Map.of(
            "child-name", new Value.Text("Oli Birchwood"), "born", date(LocalDate.of(2018, 2, 3)));
    review.refer(mo, new ReferralCommand.Refer("appraisal", "council", other, Map.of()));

    review.attachReport("Nia Alder knew Oli Birchwood. " + SECRET + ".");
    assertThat(refusal(propose(1, "school")))
        .contains("cannot be shared")
        .doesNotContain("towpath");
    assertRefused(send("mo", 1, "school"), "towpath");
    assertThat(namesFound("mo").toString()).contains("Birchwood", "towpath");
    assertThat(namesFound("rae").toString()).contains("Nia").doesNotContain("Birchwood", "towpath");

    review.attachReport("They moved to 31 Zennor Rise.");
    assertRefused(send("mo", 2, "school"), "Zennor");
    review.attach(
        "write", Optional.of(REPORT), "Scan.txt", "   \n".getBytes(StandardCharsets.UTF_8));
    assertRefused(send("mo", 3, "school"), "no text that can be checked");
    assertThat(documents("sue").find(REVIEW, REPORT)).isEmpty();

    review.attachReport("They moved house.");
    done(send("mo", 4, "school"));
  }
}
