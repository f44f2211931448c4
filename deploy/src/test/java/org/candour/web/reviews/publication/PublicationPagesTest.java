package org.candour.web.reviews.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.candour.deploy.RenderedPages.TEMPLATES;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileResults;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reviews.publication.CopyCheck;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.publication.PublishingCase;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.PublicUrl;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.common.Page;
import org.candour.web.common.form.CheckboxOptions;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormView;
import org.candour.web.reviews.documents.StepDocuments;
import org.candour.web.reviews.publication.ReleaseController.WithdrawReleasePage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;

@Tag("database")
class PublicationPagesTest {

  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();

  private final PublishingCase review = new PublishingCase(installation);

  private String render(String template, Object view) {
    return render(template, view, FormData.empty());
  }

  private String render(String template, Object view, FormData data) {
    Page page = CaseHeader.subpage(review.view("mo").caseView(), "Publication");
    return RenderedPages.render(
        "publication/" + template, page, view, new FormView(data, List.of(), ""));
  }

  private String tab(String person) {
    return render(
        "publication.vm",
        PublicationPage.of(review.view(person), Optional.empty(), FormView.empty()));
  }

  @Test
  void shows_the_familys_view_and_not_the_note() {
    review.confirmed("Adult A", review.signedOff("Adult A", "whole"));
    assertThat(tab("mo")).doesNotContain("view on publication");

    PublishingCase.done(
        review.record(
            "mo",
            new ContactCommand.RecordContact(
                PublishingCase.REVIEW,
                "family-shown",
                "subject",
                "done",
                Optional.of("She wept."),
                Optional.of("She <objects>.")),
            CommandOptions.now()));

    assertThat(tab("mo")).contains("She &lt;objects&gt;.").doesNotContain("She wept.");
  }

  @Test
  void says_what_a_file_hides_and_how_to_remove_it() {
    long report = review.signedOff("Child A", "whole");
    byte[] summary =
        "{\\rtf1 Seen <at> {\\deleted Marigold}school}".getBytes(StandardCharsets.UTF_8);
    PublishingCase.done(
        review.prepare(
            "Child A",
            report,
            review.attach(PublishingCase.STEP, Optional.empty(), "<Summary>.rtf", summary)));

    assertThat(tab("mo"))
        .contains("Files to correct first", "tracked changes", "Accept or reject all the changes.")
        .doesNotContain("Marigold", "<Summary>");
  }

  private String prepareForm() {
    CaseView view = review.view("mo").caseView();
    return render(
        "prepare.vm",
        PrepareReleasePage.of(review.view("mo"), review.release()),
        PrepareReleaseForm.initial(view, review.release()));
  }

  private long attachToStep() {
    return review.attach(
        PublishingCase.STEP,
        Optional.empty(),
        "Redacted.txt",
        "A child was seven.".getBytes(StandardCharsets.UTF_8));
  }

  private PublicSite site(String partnership) {
    return new PublicSite(review.publicPage, TEMPLATES, partnership);
  }

  @Test
  void a_bulletin_asks_for_no_pseudonym_or_reviewer() {
    PrepareReleasePage bulletin =
        new PrepareReleasePage(
            CaseHeader.of(review.view("mo").caseView(), "/report"),
            "Prepare the bulletin",
            "/action",
            "/back",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            "",
            List.of(),
            new CheckboxOptions(List.of()),
            true,
            false,
            false);

    assertThat(render("prepare.vm", bulletin))
        .contains(">Title</label>", ">Summary</label>")
        .doesNotContain("pseudonym", PublicationEvent.REVIEWER, PublicationEvent.EDITION_NOTE);
  }

  @Test
  void the_tab_leads_each_person_through_every_stage() {
    assertThat(tab("mo")).contains("Not started", "Review report signed off", "Needed first");
    long report = review.signedOff("Nia was seven.", "whole");
    assertThat(prepareForm())
        .contains("Review report, version 1", "value=\"" + report + "\" checked");
    done(review.prepare("Child A", report));
    assertThat(tab("mo"))
        .contains(
            "<mark>Nia</mark>",
            "Send for confirmation",
            "&lt;b&gt;did not",
            "Birthday of Nia Alder");
    assertThat(tab("dee")).doesNotContain("<mark>", "Send for confirmation");
    done(review.submit("dee", "Her family asked for it."));
    assertThat(tab("dee")).contains("Confirm the publication", "Her family asked for it.");
    done(review.confirm("dee"));
    review.waitDays(7);
    assertThat(tab("mo"))
        .contains(
            "Today is close to 10 June 2026: Birthday of Nia Alder", "Record the publication");
    done(review.publish(false, "https://www.example.org/a"));
    assertThat(tab("mo"))
        .contains("Prepare a corrected edition", "Keep it public", "until at least 8 June 2027");
    assertThat(render("withdraw.vm", WithdrawReleasePage.of(review.view("mo"), review.release())))
        .contains("You must also have it removed from https://www.example.org/a");
    done(review.withdraw(true));
    assertThat(tab("mo")).contains("Withdrawn urgently by Mo");
    assertThat(
            render(
                "publications.vm",
                PublicationsPage.of(
                    review.publicPage.settings(review.user("mo")).orElseThrow(),
                    review.casework.privacyNotices().find(review.user("mo")).orElseThrow())))
        .contains(review.reference)
        .containsSubsequence(
            "Your privacy notice is not complete", "/privacy/edit\"", "Turn on the public page");
  }

  @Test
  void a_sign_off_is_not_called_completed_while_a_later_version_waits() {
    review.signedOff("Child A", "whole");
    review.attachReport("Child B");

    assertThat(
            new CasePageFactory(review.view("mo").caseView())
                .steps()
                .reviews()
                .get(0)
                .steps()
                .rows())
        .extracting(row -> row.tag().text())
        .contains("Later version waiting")
        .doesNotContain("Completed");
  }

  @Test
  void the_tab_says_why_a_review_is_not_published() {
    review.signedOff("Child A", "never");
    assertThat(tab("mo"))
        .contains("Not to be published", "Sign-off: Do not publish.")
        .doesNotContain("Prepare the publication");
  }

  @Test
  void the_public_page_answers_200_then_410_and_404_for_anything_unreleased() {
    PublicSite site = site(review.partnership.value());
    PublicSite.Html nowhere = site("Not a partnership").list("", "", "");
    assertThat(nowhere.status()).isEqualTo(404);
    assertThat(site.list("", "", "")).isEqualTo(nowhere);
    review.published();
    String id = review.publicRow().id();

    assertThat(site.list("", "", "").text())
        .contains("Child A", id)
        .doesNotContain("<script", "<form");
    assertThat(site.list("review", "2025", "").text()).doesNotContain(id);
    assertThat(((PublicSite.Html) site.release(id)).text())
        .contains("Ruth Vale", "&lt;b&gt;did not")
        .doesNotContain("Nia", review.reference);
    assertThat(((PublicSite.Download) site.file(id, "1")).title()).isEqualTo("Child A");
    assertThat(
            List.of(
                site.file(id, "2"),
                site.file(id, "x"),
                site.release("0".repeat(26)),
                site.release("é")))
        .containsOnly(nowhere);
    done(review.withdraw(true));
    PublicSite.Html gone = (PublicSite.Html) site.release(id);
    assertThat(gone.status()).isEqualTo(410);
    assertThat(gone.text()).doesNotContain("Child A", "names a school");
    assertThat(site.file(id, "1")).isEqualTo(gone);
  }

  @Test
  void the_feed_is_atom_and_says_when_it_is_fictional() throws Exception {
    review.published();
    String xml =
        new AtomFeed(
                review.publicPage.site(review.partnership).orElseThrow(),
                PublicUrl.of(Optional.of("https://candour.example.org")),
                true)
            .toXml();

    Document feed =
        DocumentBuilderFactory.newDefaultNSInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
    assertThat(
            feed.getElementsByTagNameNS("http://www.w3.org/2005/Atom", "summary")
                .item(0)
                .getTextContent())
        .isEqualTo("Fictional, for a demonstration. Agencies <b>did not</b> share concerns.");
    assertThat(xml)
        .contains(
            "https://candour.example.org/public/"
                + review.partnership
                + "/releases/"
                + review.publicRow().id());
  }

  @Test
  void a_name_in_the_full_report_is_removed_by_signing_off_a_new_version() {
    done(review.prepare("Child A", review.signedOff("Nia was seven.", "whole")));
    assertThat(prepareForm()).contains("attach a new version").doesNotContain("in its place");
    assertThat(tab("mo"))
        .contains("/documents/report\">attach a new version", "This reopens sign-off")
        .doesNotContain("cannot be published");

    long clean = review.attachReport("A child was seven.");
    assertThat(tab("mo")).contains("Version 2 of “Review report”</a> is waiting for sign-off");

    review.signOff("whole");
    assertThat(prepareForm())
        .contains("value=\"" + clean + "\" checked")
        .doesNotContain("waiting for sign-off");
  }

  @Test
  void a_copy_keeps_its_label_on_the_form_and_the_second_person_is_asked_to_compare_it() {
    long report = review.signedOff("Child A was seven.", "whole");
    long copy = review.attachPdf();
    done(review.prepare("Child A", Map.of(copy, PublishedFileKind.COPY), copy));
    done(
        review.execute(
            "mo",
            PrepareReleaseForm.command(
                REVIEW,
                PublishingCase.STEP,
                PrepareReleaseForm.initial(view(), review.release()))));

    assertThat(prepareForm())
        .contains(
            "What is “Copy.pdf”?", "value=\"copy\" selected", "value=\"" + copy + "\" checked")
        .doesNotContain("value=\"" + report + "\" checked");
    done(review.submit("sam", ""));
    assertThat(tab("sam")).contains("Compare it with", "Review report (PDF");
  }

  @Test
  void a_file_is_offered_in_place_of_a_report_that_is_withheld() {
    review.signedOff("Nia was seven.", "summary");
    long summary = attachToStep();

    assertThat(prepareForm())
        .contains("in its place", "value=\"" + summary + "\" checked")
        .doesNotContain("attach a new version", "cannot be published");
  }

  @Test
  void a_document_that_the_policy_does_not_publish_is_offered_but_not_selected() {
    PublishingCase other =
        new PublishingCase(
            installation,
            "",
            policy -> policy.replaceAll(" +(document: report|without the document if: .*)\n", ""));
    other.signedOff("Child A", "whole");

    assertThat(other.release().offered()).hasSize(1);
    assertThat(
            PrepareReleaseForm.initial(other.view("mo").caseView(), other.release()).all("files"))
        .isEmpty();
  }

  @Test
  void an_attachment_is_not_selected_once_left_out_or_among_several() {
    review.signedOff("Child A", "summary");
    attachToStep();
    done(review.prepare("Child A"));
    assertThat(prepareForm()).doesNotContain("\" checked");

    for (String name : List.of("One.txt", "Two.txt")) {
      review.attach(
          PublishingCase.STEP, Optional.empty(), name, name.getBytes(StandardCharsets.UTF_8));
    }
    assertThat(prepareForm()).doesNotContain("\" checked");
  }

  @Test
  void a_corrected_edition_does_not_start_with_a_withdrawn_file() {
    long report = review.published();
    String selected = "value=\"" + report + "\" checked";
    assertThat(prepareForm()).contains(selected);

    done(review.withdraw(true));
    assertThat(prepareForm()).contains("(withdrawn)").doesNotContain(selected);

    done(review.prepare("Child B", report));
    assertThat(prepareForm()).contains(selected);
  }

  @Test
  void the_form_starts_with_the_name_of_the_appointed_reviewer() {
    review.signedOff("A child was seven.", "whole");
    CaseView view =
        withEvents(
            review.view("mo").caseView(),
            candidate("Una Chosen"),
            candidate("Ruth Vale"),
            new CommissionEvent.ReviewerAppointed(
                REVIEW, "hire", "author", "commission-1", 101, Map.of()));

    assertThat(PrepareReleaseForm.initial(view, review.release()).text(PublicationEvent.REVIEWER))
        .isEqualTo("Ruth Vale");
  }

  private static JournalEvent candidate(String name) {
    return new CommissionEvent.CandidateRecorded(
        REVIEW, "hire", Optional.empty(), 0, Map.of(CommissionEvent.NAME, words(name)));
  }

  /** Adds events to a view's history, numbered from 100. */
  private static CaseView withEvents(CaseView view, JournalEvent... events) {
    List<JournalEntry> history = new ArrayList<>(view.history());
    JournalEntry last = history.get(history.size() - 1);
    for (int i = 0; i < events.length; i++) {
      history.add(
          new JournalEntry(last.subject(), 100L + i, last.metadata(), events[i], last.verdict()));
    }
    return new CaseView(
        view.caller(),
        view.id(),
        view.reference(),
        view.title(),
        view.framework(),
        view.frameworks(),
        view.assessment(),
        history,
        view.meetings(),
        view.names(),
        view.papers(),
        view.family(),
        view.restrictions(),
        view.permissions(),
        view.tag());
  }

  @Test
  void the_overview_and_the_form_say_that_a_draft_was_sent_back() {
    String notice = "Version 1 of “Review report” was sent back for changes";
    review.attachReport("First draft");
    submit();
    assertThat(notices()).doesNotContain(notice);

    Map<String, Value> changes = Map.of("changes", words("Shorten it."));
    done(review.record("dee", new DecisionCommand.Decide(REVIEW, "sign", "amend", changes), NOW));
    assertThat(briefing()).singleElement().asString().contains("Sent back", "Shorten it.");
    assertThat(notices()).contains(notice);
    assertThat(warning()).startsWith("Version 1 was sent back for changes.");

    review.attachReport("Second draft");
    assertThat(notices()).contains(notice);
    assertThat(warning()).isEmpty();

    submit();
    assertThat(notices()).doesNotContain(notice);
    assertThat(briefing()).isEmpty();
  }

  private List<EarlierDecision> briefing() {
    CaseView view = view();
    return EarlierDecision.answeredBy(view, view.assessment().reviews().get(0), "write");
  }

  private void submit() {
    done(review.record("mo", PublishingCase.step("write", Map.of()), NOW));
  }

  private CaseView view() {
    return review.view(review.user("mo"), review.reference);
  }

  private String notices() {
    return new CaseNotices(view(), "").links().toString();
  }

  private String warning() {
    CaseView view = view();
    String page = CaseHeader.url(view.caller(), view.reference());
    return StepDocuments.of(view, REVIEW, "write", List.of(), page, List.of())
        .uploads()
        .get(0)
        .warning();
  }

  private void prepareCopyOf(String report) {
    review.signedOff(report, "whole");
    long copy = review.attachPdf();
    done(review.prepare("Child A", Map.of(copy, PublishedFileKind.COPY), copy));
  }

  private void confirmAndWait() {
    done(review.confirm("sam"));
    review.waitDays(7);
    done(review.publicPage.turn(review.user("mo"), true));
  }

  @Test
  void both_checkers_see_how_a_copy_differs_and_publishing_it_takes_a_reason() {
    prepareCopyOf("This paper is <true>, and says nothing about anyone.");
    String[] difference = {"differs from version 1", "<mark>true</mark>", "<mark>invented</mark>"};
    assertThat(tab("mo"))
        .contains(difference)
        .containsSubsequence("a reason will be needed to publish it", "Send for confirmation");
    done(review.submit("sam", ""));
    assertThat(tab("sam"))
        .contains(difference)
        .contains("you have read the differences", "and that you accept them");
    confirmAndWait();

    assertThat(tab("mo"))
        .contains("You must give a reason to publish", "You can continue if you give a reason");
    assertThat(PublishingCase.refusal(review.publish(true, ""))).contains("PDF copy");
    done(review.publish("The cover differs."));

    assertThat(review.release().status().live().orElseThrow().entry().verdict().marks())
        .asString()
        .contains("OVERRIDDEN", "PDF copy");
    done(review.withdraw(true));
    assertThat(review.publicPage.site(review.partnership).orElseThrow().releases()).isEmpty();
  }

  @Test
  void a_true_copy_is_published_without_a_reason() {
    prepareCopyOf("This paper is invented,\nand says nothing about anyone.");
    assertThat(tab("mo")).doesNotContain("a reason will be needed");
    done(review.submit("sam", ""));
    assertThat(tab("sam")).contains("has the same words as version 1").doesNotContain("you accept");
    confirmAndWait();

    assertThat(tab("mo")).doesNotContain("You can continue if you give a reason");
    done(review.publish(true, ""));
  }

  @Test
  void a_copy_that_cannot_be_compared_says_so_and_takes_a_reason() {
    prepareCopyOf("...");
    assertThat(tab("mo")).contains("a reason will be needed to publish it");
    done(review.submit("sam", ""));
    assertThat(tab("sam"))
        .contains("could not be compared with version 1", "and that you accept the PDF");
    confirmAndWait();

    assertThat(PublishingCase.refusal(review.publish(true, ""))).contains("could not be compared");
  }

  @Test
  void the_reason_for_publishing_a_changed_report_is_asked_for_before_any_refusal() {
    review.signedOff("Child A was seven.", "whole");
    long changed = review.attachReport("Child A was six.");
    review.signOff("whole");
    done(review.prepare("Child A", changed));
    done(review.submit("sam", ""));
    confirmAndWait();

    assertThat(tab("mo"))
        .containsSubsequence(
            "You must give a reason to publish",
            "The report has changed since",
            "You can continue if you give a reason");
  }

  private List<String> tasks(String person) {
    return review
        .casework
        .home()
        .inCase(review.user(person), review.reference)
        .orElseThrow()
        .rows()
        .stream()
        .map(row -> row.listed().name())
        .toList();
  }

  @Test
  void no_one_is_asked_to_confirm_a_version_that_has_been_replaced() {
    String confirm = "Check and confirm the publication";
    done(review.prepare("Child A", review.signedOff("Child A was seven.", "whole")));
    done(review.submit("sam", ""));
    review.attachReport("Child A was six.");
    assertThat(tasks("sam")).contains(confirm);

    review.signOff("whole");
    review.waitDays(7);

    assertThat(tasks("sam")).doesNotContain(confirm);
    assertThat(tasks("mo")).contains("Prepare the publication again");
    assertThat(tab("mo")).doesNotContain("Waiting for a second person");
  }

  @Test
  void a_bulletins_task_opens_a_page_with_one_button() {
    PublishingCase both =
        new PublishingCase(
            installation,
            "",
            policy ->
                policy
                    + "      brief: { duty: Bulletin sent, who: manager, after: [sign], rule: NS-G-01, publishes: { as: bulletin, to: every agency } }\n");
    both.signedOff("Child A", "whole");

    String html =
        render(
            "publication.vm",
            PublicationPage.of(
                both.view("mo"),
                Optional.of(new ReviewStepKey(REVIEW, "brief")),
                FormView.empty()));

    assertThat(html)
        .containsOnlyOnce(
            "role=\"button\" draggable=\"false\" data-module=\"govuk-button\" href=\"/p/")
        .contains("Prepare the bulletin</a>", "Continue with this publication");
  }

  private CopyCheck comparison() {
    return review.view("mo").releases().get(0).search().orElseThrow().copy().orElseThrow();
  }

  @Test
  void a_copy_is_compared_once() {
    prepareCopyOf("This paper is true, and says nothing about anyone.");

    assertThat(comparison().total()).isOne();
    assertThat(comparison()).isSameAs(comparison());
  }

  private Object signOffsInTheLog() {
    ReviewLog log =
        review.casework.boardOverview().log(review.user("mo"), Optional.empty()).orElseThrow();
    return log.entries().get(0).cells().get(ReviewLog.COLUMNS.indexOf("Signed off"));
  }

  @Test
  void the_review_log_gives_both_sign_offs_of_a_corrected_report() {
    review.signedOff("Child A was seven.", "whole");
    assertThat(signOffsInTheLog()).hasToString("2026-06-01");

    review.waitDays(7);
    review.attachReport("Child A was six.");
    review.signOff("whole");

    assertThat(signOffsInTheLog())
        .isEqualTo("1 June 2026. Corrected and signed off again on 8 June 2026");
  }

  @Test
  void a_result_is_not_kept_from_a_busy_worker_for_another_tenant_or_after_an_erasure()
      throws Exception {
    long entry = review.attachPdf();
    List<String> file =
        List.of(
            review
                .attachments
                .list(review.user("mo"), new AttachmentTarget.InCase(review.reference))
                .orElseThrow()
                .at(entry)
                .orElseThrow()
                .id());
    FileResults own = new FileResults(review.partnership, review.store);
    FileResults other = new FileResults(new PartnershipId("elsewhere"), review.store);
    FileResults.Work<String> busy =
        () -> {
          throw new IOException("Busy");
        };

    assertThatIOException().isThrownBy(() -> result(own, file, busy)).withMessage("Busy");
    assertThat(result(own, file, () -> "words")).isEqualTo("words");
    assertThat(result(own, file, busy)).isEqualTo("words");
    assertThatIOException().isThrownBy(() -> result(other, file, () -> "words"));
    done(review.eraseFile(entry));
    assertThatIOException().isThrownBy(() -> result(own, file, () -> "words"));
  }

  private static String result(
      FileResults results, List<String> files, FileResults.Work<String> work) throws Exception {
    return results.get(files, "", String.class, String::length, work);
  }

  @Test
  void links_to_the_form_that_records_a_second_sending() {
    review.signedOff("Version one", "whole");
    assertThat(tab("mo")).doesNotContain("/steps/notice/do");

    review.attachReport("Version two");
    review.signOff("whole");

    assertThat(tab("mo")).containsSubsequence("/steps/notice/do", "Send version 2");
  }
}
