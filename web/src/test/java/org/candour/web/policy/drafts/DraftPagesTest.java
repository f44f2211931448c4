package org.candour.web.policy.drafts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.flowOf;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.InheritedChanges;
import org.candour.application.policy.PolicyUpdateService;
import org.candour.application.policy.RevertingVersion;
import org.candour.application.policy.SetAsideDraftView;
import org.candour.application.policy.TemplateView;
import org.candour.application.policy.VersionView;
import org.candour.application.policy.VersionView.Status;
import org.candour.config.BundledFrameworks;
import org.candour.config.repair.ExampleChanges;
import org.candour.config.review.ChangeLine;
import org.candour.config.review.Departure;
import org.candour.config.review.DraftQuestion;
import org.candour.config.review.WordingMismatch;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PolicyEvent.PolicySubmitted;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.ProposedVersion;
import org.candour.proof.ByteString;
import org.candour.web.CasePageFixture;
import org.candour.web.PageEvents;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Link;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.policy.ChangeSummary;
import org.candour.web.policy.DraftRevisionToken;
import org.candour.web.policy.drafts.VersionsController.VersionWithdrawalPage;
import org.candour.web.policy.parts.DraftReviewForm;
import org.candour.web.policy.parts.QuestionView;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The pages of a draft and of versions")
class DraftPagesTest {
  private static final Instant NOW = Instant.parse("2026-01-14T10:00:00Z");
  private static final PersonId ANN = new PersonId("ann");
  private static final List<ChangedSentence> CHANGES =
      List.of(
          new ChangedSentence("The Panel", "Quorum: three", "Quorum: four <of them>"),
          new ChangedSentence("The Panel", "", "Who chairs: the Director"));

  private static final ExampleChanges EXAMPLES =
      new ExampleChanges(List.of(), List.of("“A”", "“B”"), List.of("“C”"));

  private static final List<RevertingVersion> UNDOING =
      List.of(new RevertingVersion(4, LocalDate.of(2026, 3, 1), CHANGES));

  private static final InheritedChanges KEPT =
      new InheritedChanges(2, 3, LocalDate.of(2026, 3, 1), CHANGES);

  private static final TemplateView TEMPLATE =
      new TemplateView("children", "The core", "For anybody.", true, () -> new PolicyText("", ""));

  private static final CasePageFixture SCENE = CasePageFixture.any();

  private static Caller caller() {
    return SCENE.caller();
  }

  private static PolicyText policy() {
    byte[] text = BundledFrameworks.text(SCENE.framework.partnership());
    return new PolicyText(new String(text, StandardCharsets.UTF_8), "");
  }

  private static DraftView draft(List<PolicyTextService.MergeConflict> clashes) {
    return draft(2, clashes);
  }

  private static DraftView draft(int base, List<PolicyTextService.MergeConflict> clashes) {
    return new DraftView(
        new DraftRow("d1", "Changes to version 2", 2, DraftRow.State.OPEN, 2),
        policy(),
        List.of(
            new RevisionRow(1, ANN, NOW, RevisionRow.Kind.BEGUN, 0, List.of()),
            new RevisionRow(2, ANN, NOW, RevisionRow.Kind.CHANGED, 0, CHANGES)),
        Map.of("ann", "Ann Carter"),
        base,
        Optional.of(3),
        List.of(),
        clashes);
  }

  private static VersionView version(Status status, boolean approves) {
    return version(status, approves, false);
  }

  private static VersionView version(Status status, boolean approves, boolean startPassed) {
    PolicySubmitted sent = new PolicySubmitted(3, LocalDate.of(2026, 2, 1), "00ff", Set.of(ANN));
    List<JournalEntry> journal = new ArrayList<>();
    PageEvents.append(journal, ANN, 2, sent, true);
    JournalEntry entry = journal.get(0);
    return new VersionView(
        3,
        status,
        sent.from(),
        Optional.of(policy()),
        Optional.of(ByteString.utf8(policy().text())),
        2,
        2,
        Optional.of(
            new ProposedVersion(
                sent,
                entry,
                status == Status.SCHEDULED ? Optional.of(entry) : Optional.empty(),
                Optional.empty())),
        List.of(),
        Map.of("ann", "Ann Carter"),
        approves,
        status == Status.SCHEDULED,
        approves ? List.of("A person with the same name wrote in it.") : List.of(),
        startPassed);
  }

  @Test
  void keep_the_submission_details_of_a_returned_draft() {
    DraftView open = draft(List.of());
    String text = "in force from: 2026-02-01\nchanges: All schools.\n";
    List<JournalEntry> returned =
        version(Status.RETURNED, false).proposed().stream().map(ProposedVersion::entry).toList();
    DraftView back =
        new DraftView(
            open.draft(),
            new PolicyText(text, ""),
            open.revisions(),
            open.names(),
            2,
            Optional.empty(),
            returned,
            List.of());
    FormData formData = ResubmissionDefaults.of(back, LocalDate.of(2026, 1, 15));
    assertEquals(
        "All schools. 1 2 2026",
        Stream.of("summary", "from-day", "from-month", "from-year")
            .map(formData::text)
            .collect(Collectors.joining(" ")));
    assertEquals("", ResubmissionDefaults.of(back, LocalDate.of(2026, 2, 2)).text("summary"));
    assertEquals("", ResubmissionDefaults.of(open, LocalDate.of(2026, 1, 15)).text("summary"));
  }

  private static String page(String template, Object view, List<FieldError> errors) {
    FormFlow page = flowOf("policy/drafts/" + template, view);
    return TestPageRenderer.html(page.reject(FormData.empty(), errors));
  }

  private static String page(String template, Object view) {
    return rendered("policy/drafts/" + template, view);
  }

  @Test
  void offer_an_update_with_its_changes_and_the_wording_that_is_kept() {
    BundledUpdate update =
        new BundledUpdate(
            4,
            List.of("Fourth version."),
            policy().text(),
            policy(),
            List.of(new PolicyTextService.MergeConflict("name", "Our name", "Their name")));
    PolicyUpdateService.Offer offer = new PolicyUpdateService.Offer(2, policy(), update, CHANGES);

    assertThat(page("update.vm", PolicyUpdatePage.of(caller(), offer, false)))
        .contains("Update 4 is available for version 2", "Fourth version.", "Quorum: three")
        .contains("Our name", "Their name", "name=\"bundled\" value=\"4\"");
    assertThat(page("update.vm", PolicyUpdatePage.of(caller(), offer, true)))
        .contains("A draft is already open")
        .doesNotContain("begin-update");
    assertThat(page("update.vm", PolicyUpdatePage.none())).contains("No update is available");
  }

  @Test
  void show_each_change_with_who_made_it_and_how_it_is_undone() {
    String html =
        page(
            "draft.vm",
            DraftPage.of(caller(), Optional.of(draft(List.of())), List.of(), List.of(), List.of()));
    assertTrue(html.contains("2 sentences changed"), html);
    assertTrue(html.contains("Ann Carter, 14 January 2026"), html);
    assertTrue(html.contains("four &lt;of them&gt;"), html);
    assertTrue(html.contains("This is new."), html);
    assertTrue(html.contains("name=\"revision\" value=\"2\""), html);
    assertTrue(html.contains("Update the draft"), html);
  }

  @Test
  void say_how_a_draft_is_begun_where_there_is_none() {
    String html =
        page(
            "draft.vm",
            DraftPage.of(
                caller(),
                Optional.empty(),
                List.of(new DraftRow("d0", "Changes to version 1", 1, DraftRow.State.ASIDE, 4)),
                List.of(version(Status.IN_FORCE, false), version(Status.WAITS, false)),
                List.of()));
    assertTrue(html.contains("Start a draft"), html);

    assertTrue(html.contains("Continue draft"), html);
    assertTrue(html.contains("/policy/proposals/3"), html);
  }

  private static SetAsideDraftView aside(String id, String left) {
    DraftRow row = new DraftRow(id, "Changes to version 1", 1, DraftRow.State.ASIDE, 4);
    return new SetAsideDraftView(row, "Ann Carter", NOW, CHANGES, left);
  }

  @Test
  void show_what_a_set_aside_draft_contains_and_why_it_may_be_obsolete() {
    SetAsideDraftView kept = aside("d1", "");
    List<SetAsideDraftView> all =
        List.of(kept, aside("d2", "It has no changes."), aside("d3", "Why."));
    String html = page("aside.vm", SetAsideDraftsPage.of(caller(), all, false));
    assertTrue(html.contains("Ann Carter, 14 January 2026"), html);
    assertTrue(html.contains("four &lt;of them&gt;"), html);
    assertTrue(html.contains("This draft may no longer be needed. It has no changes."), html);
    assertTrue(html.contains("Delete all 2"), html);
    assertTrue(html.contains("value=\"take-up\""), html);
    String beside = page("aside.vm", SetAsideDraftsPage.of(caller(), List.of(kept), true));
    assertFalse(beside.contains("value=\"take-up\""), "one is open at a time");
    assertFalse(beside.contains("Delete all"), beside);
  }

  @Test
  void keep_the_text_as_it_is_and_link_an_error_to_its_line() {
    String broken = policy().text().replaceFirst("version: \\d", "version: none");
    DraftTextPage view =
        DraftTextPage.of(
            caller(),
            new DraftTextSelector("policy", ""),
            "2",
            broken,
            "",
            List.of(),
            DraftTextPage.Conflict.NONE);
    String html = page("text.vm", view);
    assertThat(html).contains("wrap=\"off\">\n");
    int line = view.frameworkErrors().get(0).line();
    assertTrue(html.contains("href=\"#line-" + line + "\""), html);
    assertThat(html).contains("Your text has been saved");
    assertTrue(html.contains("id=\"line-" + line + "\">version: none"), html);
    assertEquals("a\nb", DraftTextSelector.restoreLineEndings("a\r\nb", "x\ny"));
    assertEquals("a\r\nb", DraftTextSelector.restoreLineEndings("a\r\nb", "x\r\ny"));
  }

  @Test
  void show_both_texts_of_a_merge_conflict() {
    List<PolicyTextService.MergeConflict> clashes =
        List.of(new PolicyTextService.MergeConflict("name", "Of Ann", "Of Ben"));
    String html =
        page(
            "text.vm",
            DraftTextPage.of(
                caller(),
                new DraftTextSelector("policy", ""),
                "2",
                "name: Of Ben",
                "",
                List.of(),
                DraftTextPage.Conflict.sameSection(
                    MergeConflictView.all(draft(clashes), policy().text()))));
    assertTrue(html.contains("Of Ann") && html.contains("Another person changed"), html);
  }

  /** A user who deliberately reverted a colleague's change confirms that with one click. */
  @Test
  void let_the_user_choose_whether_to_overwrite_the_changes_of_others() {
    List<MergeConflictView> missingChanges =
        List.of(new MergeConflictView("The panel", "It meets monthly.", "It meets."));
    DraftTextPage view =
        DraftTextPage.of(
            caller(),
            new DraftTextSelector("policy", ""),
            "2",
            "name: x",
            "",
            List.of(),
            DraftTextPage.Conflict.missing(missingChanges, false));
    String html = page("text.vm", view);
    assertTrue(html.contains("It meets monthly."), html);
    assertThat(html)
        .contains("Nothing has been saved yet", "You can save this text")
        .doesNotContain("Your text has been saved");
    assertTrue(html.contains("name=\"keeps\" value=\"field\""), html);
    assertTrue(html.contains("name=\"asked\" value=\"yes\" class=\"govuk-button"), html);
    assertFalse(html.contains("type=\"hidden\" name=\"asked\""), html);
  }

  @Test
  void head_the_approval_page_with_a_weakened_national_rule() {
    ChangeSummary summary =
        new ChangeSummary(
            List.of(
                new Departure(
                    "KE-H-01",
                    "Notify within 5 working days.",
                    "",
                    Set.of(),
                    List.of("Notice: 5 → 50 working days"),
                    Optional.empty(),
                    Optional.empty(),
                    Set.of(),
                    false)),
            Map.of(
                ChangeLine.Kind.CHANGED,
                List.of(
                    new ChangeLine(
                        "Returns: 10 → 7 working days",
                        ChangeLine.Risk.MAKES_OVERDUE,
                        "1 live case falls due at once",
                        List.of("Rapid review", "Adult review")))),
            List.of(
                new WordingMismatch(
                    "KE-H-02", "", "Your document says 10.", "Within 10 days.", "")),
            "");
    String html =
        page(
            "proposal.vm",
            ProposalPage.of(
                caller(),
                version(Status.WAITS, true),
                false,
                ProposalPage.Impact.of(CHANGES, EXAMPLES, Optional.empty(), List.of(), summary)));

    org.assertj.core.api.Assertions.assertThat(html)
        .containsSubsequence(
            "This version weakens or removes a national rule",
            "5 → 50 working days",
            "No reason was given",
            "Return this version if you need one",
            "Changed",
            "Returns: 10 → 7 working days",
            "This affects Rapid review and Adult review.",
            "1 live case falls due at once",
            "Your document says 10.",
            "Sent by",
            "Examples updated",
            ">2<",
            "Examples removed",
            ">1<",
            "Checksum (SHA-256)");

    ProposalPage approved =
        ProposalPage.of(
            caller(),
            version(Status.SCHEDULED, false),
            false,
            ProposalPage.Impact.of(CHANGES, EXAMPLES, Optional.empty(), List.of(), summary));
    assertThat(page("proposal.vm", approved))
        .contains("No reason was given")
        .doesNotContain("Return this version");
  }

  @Test
  void offer_approval_only_to_approvers() {
    String may =
        page(
            "proposal.vm",
            ProposalPage.of(
                caller(),
                version(Status.WAITS, true),
                false,
                ProposalPage.Impact.of(
                    CHANGES, EXAMPLES, Optional.of(KEPT), UNDOING, ChangeSummary.none())));
    assertTrue(may.contains("value=\"approve\""), may);
    assertTrue(
        may.contains("A person with the same name wrote in it. If that account is yours"), may);
    assertTrue(may.contains("Version 4 takes effect on 1 March 2026 and does not include"), may);

    assertTrue(may.contains("Version 3 is based on version 2 and includes its changes"), may);
    String not =
        page(
            "proposal.vm",
            ProposalPage.of(
                caller(),
                version(Status.WAITS, false),
                true,
                ProposalPage.Impact.of(
                    CHANGES, EXAMPLES, Optional.empty(), List.of(), ChangeSummary.none())));
    assertFalse(not.contains("value=\"approve\""), not);
    assertTrue(not.contains("No one can approve this version"), not);
    assertFalse(may.contains("Nobody is left"), may);
  }

  @Test
  void offer_only_to_return_a_version_whose_start_date_has_passed() {
    String html =
        page(
            "proposal.vm",
            ProposalPage.of(
                caller(),
                version(Status.WAITS, true, true),
                false,
                ProposalPage.Impact.of(
                    CHANGES, EXAMPLES, Optional.empty(), List.of(), ChangeSummary.none())));

    assertThat(html)
        .contains("due to start on 1 February 2026, so it is too late", "Return it")
        .doesNotContain("value=\"approve\"", "you contributed");
  }

  @Test
  void say_when_the_policy_is_due_for_review() {
    String policy = "to be reviewed by: 2021-04-30";

    assertEquals(
        "This policy is due for review by 30 April 2021.",
        VersionsPage.review(policy, LocalDate.of(2021, 4, 30)));
    assertTrue(VersionsPage.review(policy, LocalDate.of(2021, 5, 1)).contains("is overdue"));
  }

  @Test
  void do_not_call_a_waiting_version_approved() {
    List<VersionView> all = List.of(version(Status.WAITS, false));
    assertThat(
            page(
                "versions.vm",
                VersionsPage.of(caller(), all, List.of(), List.of(), LocalDate.EPOCH)))
        .contains("Changes and approval")
        .doesNotContain("was approved");
  }

  @Test
  void show_the_status_of_each_version_and_compare_any_two() {
    List<VersionView> all =
        List.of(version(Status.SCHEDULED, false), version(Status.IN_FORCE, false));
    List<Link> choices = List.of(Link.to("Version 2", "2"), Link.to("Template: The core", "core"));
    String html =
        page("versions.vm", VersionsPage.of(caller(), all, List.of(), choices, LocalDate.EPOCH));
    assertTrue(html.contains("/policy/versions/3/withdrawal"), html);
    assertTrue(html.contains("Written by Ann Carter"), html);
    VersionView first =
        new VersionView(
            1,
            Status.IN_FORCE,
            LocalDate.of(2026, 1, 1),
            Optional.of(policy()),
            Optional.of(ByteString.utf8(policy().text())),
            0,
            0,
            Optional.empty(),
            List.of(),
            Map.of(),
            false,
            false,
            List.of(),
            false);
    for (List<TemplateView> with : List.of(List.of(TEMPLATE), List.<TemplateView>of())) {
      String came =
          with.isEmpty() ? "Supplied with the service" : "Created from the template “The core”";
      String singleVersionPage =
          page(
              "versions.vm",
              VersionsPage.of(caller(), List.of(first), with, choices, LocalDate.EPOCH));
      assertTrue(singleVersionPage.contains(came), singleVersionPage);
    }
    assertTrue(html.contains("<option value=\"core\">Template: The core"), html);
    String compared =
        page(
            "compare.vm",
            VersionsComparedPage.of(
                caller(),
                ComparablePolicyTexts.Text.of(TEMPLATE),
                ComparablePolicyTexts.Text.of(all.get(0)).orElseThrow(),
                CHANGES,
                choices));
    assertTrue(compared.contains("The template “The core” and version 3"), compared);
    String withdrawal =
        page("withdrawal.vm", VersionWithdrawalPage.of(caller(), all.get(0), List.of(KEPT)));
    assertTrue(withdrawal.contains("They will still take effect on 1 March 2026"), withdrawal);
  }

  private static String send(List<String> approvers, boolean unchanged, List<FieldError> errors) {
    return page(
        "send.vm",
        SubmitDraftPage.of(
            caller(),
            draft(List.of()),
            approvers,
            unchanged,
            CHANGES,
            UNDOING,
            DraftReviewForm.View.none(),
            LondonTime.dayOf(NOW).plusDays(1)),
        errors);
  }

  @Test
  void say_before_a_draft_is_sent_who_approves_it_and_what_blocks_it() {
    String send = send(List.of("Ben Yardley"), false, List.of());
    assertTrue(send.contains("Version 4 takes effect on 1 March 2026 and does not include"), send);
    assertTrue(send.contains("Ben Yardley. Authors cannot approve their own changes"), send);
    assertFalse(send.contains("Nobody is left"), send);
    String stuck = send(List.of(), false, List.of());
    assertTrue(stuck.contains("No one can approve this version"), stuck);
    assertTrue(stuck.contains("/people\""), stuck);
    String same = send(List.of("Ben Yardley"), true, List.of());
    assertTrue(same.contains("There is nothing to send yet"), same);
    assertFalse(same.contains("name=\"summary\""), same);
    String errors = send(List.of(), false, List.of(FieldError.input("checks", "Two things")));
    assertTrue(errors.contains("/policy/draft/checks\""), errors);
  }

  @Test
  void write_one_part_alone_and_leave_every_other_byte() {
    DraftTextSelector agencies = new DraftTextSelector("policy", "agencies");
    String alone = agencies.of(policy()).orElseThrow();
    assertTrue(alone.startsWith("agencies:"), alone);
    PolicyText changed = agencies.replaceIn(alone.replaceFirst("name: ", "name: New "), policy());
    assertEquals(policy().text().length() + 4, changed.text().length());
    assertEquals(policy(), agencies.replaceIn(alone, policy()));
    assertTrue(new DraftTextSelector("policy", "nothing").of(policy()).isEmpty());
  }

  /** Two drafts may have the same revision number. */
  @Test
  void reject_a_form_from_another_draft() {
    DraftRow draftRow =
        new DraftRow("01jgaaaaaa", "Changes to version 2", 2, DraftRow.State.OPEN, 2);
    DraftRow other = new DraftRow("01jgbbbbbb", "Changes to version 2", 2, DraftRow.State.OPEN, 2);
    String sent = DraftRevisionToken.of(draftRow, 2);
    assertEquals(2, DraftRevisionToken.parse(sent, draftRow));
    assertEquals(Optional.empty(), DraftRevisionToken.find(sent, other));
    assertEquals(2, DraftRevisionToken.parse("2", other), "as earlier pages wrote it");
  }

  @Test
  void say_where_a_draft_has_changes_of_a_version_that_was_withdrawn() {
    String html =
        page(
            "draft.vm",
            DraftPage.of(
                caller(),
                Optional.of(draft(1, List.of())),
                List.of(),
                List.of(version(Status.SCHEDULED, false)),
                List.of()));
    assertTrue(html.contains("Version 2, which this draft is based on, was withdrawn"), html);
    assertTrue(html.contains("Version 3 takes effect on 1 February 2026."), html);
    assertTrue(html.contains("This draft is based on version 1."), html);
  }

  private static UploadedPolicyText file(String name, byte[] content) {
    return UploadedPolicyText.of(
        Optional.of(new UploadedFormFile(name, ByteString.of(content), false)),
        draft(List.of()).draft());
  }

  private static byte[] latin(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Test
  void accept_a_file_in_any_text_encoding() {
    for (Charset saved :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16, Charset.forName("Cp1252"))) {
      UploadedPolicyText file = file("policy.yaml", "name: Café\r\n".getBytes(saved));
      assertEquals(List.of(), file.errors());
      assertEquals("name: Café\r\n", file.text());
    }
    String downloaded = UploadedPolicyText.downloadName("policy", draft(List.of()).draft());
    assertEquals(Optional.of(2), file("Copy of " + downloaded, new byte[] {'a'}).revision());
    assertEquals(Optional.empty(), file("policy.yaml", new byte[] {'a'}).revision());
  }

  @Test
  void refuse_a_non_text_file_with_a_clear_message() {
    UploadedPolicyText word =
        file("Policy.docx", latin("PK\3\4 [Content_Types].xml word/document.xml"));
    assertEquals("“Policy.docx” is a Word document", word.errors().get(0).reason().message());
    assertEquals(
        "“Policy.rtf” is formatted text (RTF)",
        file("Policy.rtf", latin("{\\rtf1 name: x}")).errors().get(0).reason().message());
    assertEquals(
        "“a.yaml” is a web page",
        file("a.yaml", latin("<!DOCTYPE html>\n<p>name: x")).errors().get(0).reason().message());
    assertEquals(
        "“a.yaml” is not a text file",
        file("a.yaml", latin("name: x\0\0")).errors().get(0).reason().message());
    UploadedPolicyText large =
        UploadedPolicyText.of(
            Optional.of(new UploadedFormFile("all.yaml", ByteString.utf8(""), true)),
            draft(List.of()).draft());
    assertEquals("“all.yaml” is too large for a policy", large.errors().get(0).reason().message());
    String html =
        page(
            "text.vm",
            DraftTextPage.of(
                caller(),
                new DraftTextSelector("policy", ""),
                "2",
                policy().text(),
                "",
                DraftTextSelector.parts(policy()),
                DraftTextPage.Conflict.NONE),
            word.errors());
    assertTrue(html.contains("id=\"file-error\""), html);
    assertTrue(html.contains("<option value=\"agencies\">"), html);
  }

  @Test
  void preselect_the_first_answer_about_a_shared_rule_and_keep_typed_text() {
    DraftQuestion question =
        new DraftQuestion(
            "q1",
            DraftQuestion.Kind.SHARED_RULE,
            "Where?",
            List.of(),
            "",
            List.of(
                new DraftQuestion.Choice("here", "Here"),
                new DraftQuestion.Choice("all", "Everywhere")),
            "Why?",
            "",
            false);
    DraftReviewForm.View review =
        new DraftReviewForm.View(
            ChangeSummary.none(), List.of(new QuestionView(1, question, "", "", "A & B", "")));
    SubmitDraftPage view =
        SubmitDraftPage.of(
            caller(),
            draft(List.of()),
            List.of(),
            false,
            CHANGES,
            List.of(),
            review,
            LondonTime.dayOf(NOW));
    assertThat(page("send.vm", view))
        .contains(
            "name=\"question-1\" value=\"q1\"",
            "id=\"choice-1\" name=\"choice-1\" type=\"radio\" value=\"here\" checked>",
            "id=\"choice-1-2\" name=\"choice-1\" type=\"radio\" value=\"all\">",
            ">A &amp; B</textarea>");
  }
}
