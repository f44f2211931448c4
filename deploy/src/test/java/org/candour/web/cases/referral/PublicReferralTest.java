package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.web.cases.referral.ReferralDesk.html;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.cases.referral.PublicReferralView;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.cases.referral.ReferralInbox.Filter;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicReferralCommand.AcceptReferral;
import org.candour.application.common.command.PublicReferralCommand.AddReferral;
import org.candour.application.common.command.PublicReferralCommand.DeclineReferral;
import org.candour.application.common.command.PublicReferralCommand.EraseReferral;
import org.candour.application.common.command.PublicReferralCommand.HoldReferral;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.audittrail.PeopleHistory;
import org.candour.application.records.retention.RetentionView;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.application.reviews.letters.Addressee;
import org.candour.application.reviews.letters.LetterKind;
import org.candour.deploy.RenderedPages;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.Concurrently;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.text.FormattedAnswer;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A referral without an account")
class PublicReferralTest {

  private static final String CONTACT =
      "contact Northshire Partnership on 01632 960 100 or unit@example.org";
  @AutoClose private static final InstallationFixture installation = InstallationFixture.create();
  private final ReferralDesk desk = new ReferralDesk(installation);

  /** {@code RouteInvariantTest} follows this command from here. */
  @Test
  void is_the_same_command_from_the_page_and_from_the_api() throws Exception {
    String json =
        """
        {"type": "appraisal",
         "referrer": {"name": "Jo Penn", "organisation": "Larch House", "email": "%s", "telephone": "01632 960 555"},
         "facts": {"child-name": "Nia Alder", "born": "2019-06-10"},
         "answers": {"what-happened": "A fall."},
         "relatives": [{"details": {"name": "Oli Alder"}, "alsoSubject": true}]}
        """
            .formatted(desk.address);
    ReferralForm page = desk.flow(desk.answers("A fall.")).form();

    assertThat(
            CaseCommandParser.referral(
                JsonRequest.of((ObjectNode) new ObjectMapper().readTree(json)), page.framework()))
        .isEqualTo(page.command());
  }

  private String sendPage(FormData data, IncomingFile... files) {
    return desk.flow(data).send(files);
  }

  private static String notes(CaseView view) {
    return SharedNote.in(view).stream().map(SharedNote::text).collect(Collectors.joining());
  }

  private List<FileView> files(CaseView view) {
    return desk.filesOf(desk.user("mo"), view.reference());
  }

  @Test
  void gives_its_sender_their_own_reference_in_the_letter_of_reply() {
    String first = desk.sent("A fall.");
    desk.waitDays(1);
    String second = desk.sent("A burn.");
    String other = desk.accept(second).reference();
    String reference = desk.accept(first).reference();

    assertThat(letterToReferrer(reference))
        .contains("Your reference: " + first)
        .doesNotContain(second);
    assertThat(letterToReferrer(other)).contains("Your reference: " + second);
  }

  private String letterToReferrer(String reference) {
    return desk.casework
        .letters()
        .write(desk.user("mo"), reference, "review-1", LetterKind.REFERRER, "")
        .orElseThrow()
        .toString();
  }

  @Test
  void becomes_a_case_as_of_its_receipt_although_the_form_and_policy_have_changed()
      throws IOException {
    String referral = desk.sent("A fall.");
    desk.waitDays(3);
    desk.turn(false);
    desk.changePolicy("what-happened", "concerns");
    assertThat(desk.orphans()).as("file maintenance leaves its file").isEmpty();

    CaseView view = desk.accept(referral);

    ReviewStatus review = view.assessment().reviews().get(0);
    assertThat(review.opened()).isEqualTo(new AtInstant(ReferralDesk.START));
    assertThat(review.version()).isEqualTo(1);
    assertThat(view.referrerName(review)).isEqualTo("Larch House");
    assertThat(CaseSubject.of(view.assessment().facts()).label())
        .isEqualTo("Nia Alder and Oli Alder");
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    desk.attachments
        .openChecked(desk.user("mo"), files(view).get(0))
        .orElseThrow()
        .writeTo(content);
    assertThat(content.toString(StandardCharsets.UTF_8)).isEqualTo("Her notes.");
    assertThat(desk.view("mo", referral).sent()).as("the case has the only copy").isEmpty();
  }

  @Test
  void is_accepted_after_a_warning_which_the_case_keeps() {
    desk.changePolicy(
        "      asks:", "      warnings: [{ advice: Ask who leads., rule: NS-G-01 }]\n      asks:");
    String referral = done(desk.send(desk.answers("A fall.").with("policy", "2"))).reference();
    assertThat(desk.view("mo", referral).warnings()).containsExactly("Ask who leads.");

    CaseView view = desk.accept(referral);

    assertThat(view.referralWarnings(view.assessment().reviews().get(0)))
        .containsExactly("Ask who leads.");
  }

  @Test
  void is_stopped_by_an_answer_only_if_its_rule_refuses_and_is_otherwise_flagged() {
    desk.changePolicy(
        "asks: { what-happened:",
        "asks: { needs: { name: Has needs, takes: yes or no, personal: no, must be: yes, rule: NS-G-02, says: An adult has died., cites: Handbook, level: warn },"
            + " agreed: { name: Agreed, takes: yes or no, personal: no, must be: yes, rule: NS-G-01 }, what-happened:");
    FormData answers = desk.answers("A fall.").with("policy", "2").with("answer-needs", "no");
    assertThat(desk.flow(answers.with("answer-agreed", "no")).form().errors())
        .extracting(error -> error.control())
        .containsExactly("answer-agreed");

    FormData agreed = answers.with("answer-agreed", "yes");
    assertThat(desk.flow(agreed).form().errors()).isEmpty();
    String referral = done(desk.send(agreed)).reference();

    String warning =
        "“Has needs” has the answer no. The rule that warns of this reads: An adult has died.";
    assertThat(desk.view("mo", referral).warnings()).containsExactly(warning);
    assertThat(desk.accept(referral).history().toString()).contains(warning);
    String met = done(desk.send(agreed.with("answer-needs", "yes"))).reference();
    assertThat(desk.view("mo", met).warnings()).isEmpty();
  }

  @Test
  void loses_no_answer_to_a_policy_change_on_the_same_day() {
    String referral = desk.sent("A fall.");
    desk.changePolicy("what-happened", "concerns");

    assertThat(sendPage(desk.answers("A scald.")))
        .contains("Our policy changed", "A scald.", "Nia Alder", "name=\"policy\" value=\"2\"");
    CaseView view = desk.accept(referral);
    assertThat(view.assessment().reviews()).hasSize(1);
    assertThat(notes(view)).contains("What happened?: A fall.");
    assertThat(view.referrals().all()).hasSize(1);
  }

  @Test
  void is_added_whole_to_an_existing_case_of_which_the_referrer_learns_nothing() {
    FormData second = desk.answers("z".repeat(FieldKind.LONGEST_NARRATIVE));
    String checkPage = desk.flow(second).check();
    CaseView first = desk.accept(desk.sent("A fall."));
    assertThat(desk.flow(second).check()).contains("Check your answers").isEqualTo(checkPage);
    String referral = done(desk.send(second, textFile("More.txt", "More."))).reference();

    assertRefused(desk.execute("mo", new AddReferral(referral, "X-1")), "a case that you can open");
    CaseView view = desk.caseOf(desk.execute("mo", new AddReferral(referral, first.reference())));

    assertThat(view.assessment().reviews()).hasSize(1);
    String added = SentReferral.of(view.referrals().all().get(1)).parts().toString();
    assertThat(added).contains("Jo Penn", "also a subject");
    assertThat(added.replaceAll("[^z]", "")).hasSize(FieldKind.LONGEST_NARRATIVE);
    assertThat(files(view))
        .extracting(FileView::by)
        .containsExactly("the referrer", "the referrer");
    assertThat(desk.mail())
        .filteredOn(mail -> mail.subject().contains("outcome"))
        .hasSize(2)
        .extracting(RenderedMail::opening)
        .satisfies(texts -> assertThat(Set.copyOf(texts)).hasSize(1));
  }

  @Test
  void does_not_tell_the_unit_that_the_referrers_words_are_its_own() {
    FormData answers =
        desk.answers("He is at 3 Quince Lane.")
            .with("relative-1-address", "3 Quince Lane")
            .with("relative-1-do-not-contact", "yes");
    String referral = done(desk.send(answers)).reference();

    var accepted = desk.execute("mo", new AcceptReferral(referral, Optional.empty()));

    assertThat(desk.caseOf(accepted).withoutRestricted().history().toString())
        .doesNotContain("Quince");
    assertThat(accepted)
        .isInstanceOfSatisfying(
            Outcome.Done.class, done -> assertThat(done.wordsWithheld()).isFalse());
  }

  @Test
  void follows_the_policy_on_who_may_refer() {
    String earlier = desk.sent("A fall.");
    desk.changePolicy("      facts: [", "      by: police\n      facts: [");

    assertThat(html(desk.flow(FormData.empty()).journey().show("you", false, "")))
        .contains("call 999", "Northshire Police")
        .doesNotContain("Northshire Council", "Another organisation");
    assertRefused(desk.send(desk.answers("A scald.")), "must come from Northshire Police");
    assertRefused(
        desk.execute("mo", new AcceptReferral(earlier, Optional.empty())), "must come from");
    done(desk.execute("mo", new AcceptReferral(earlier, Optional.of("police"))));
  }

  @Test
  void is_not_offered_for_a_review_that_only_a_post_holder_may_refer() {
    desk.changePolicy("      facts: [", "      by: director\n      facts: [");
    assertThat(desk.form.form(desk.id).orElseThrow().types()).isEmpty();
    assertRefused(desk.send(desk.answers("A fall.").with("agency", "council")), "does not offer");
  }

  @Test
  void takes_at_most_five_files() {
    FormData answers = desk.answers("A fall.");
    assertThat(
            sendPage(
                answers,
                IntStream.range(0, 6)
                    .mapToObj(number -> textFile(number + ".txt", "Note " + number))
                    .toArray(IncomingFile[]::new)))
        .contains("up to 5 files");
  }

  @Test
  void keeps_what_was_typed_and_stores_nothing_when_it_is_refused() {
    FormData answers = desk.answers("A fall.");
    assertThat(sendPage(answers.with(Referrer.EMAIL, "jo@larch").with(Referrer.ORGANISATION, "")))
        .contains("in the correct format", "Enter the name of the organisation", "A fall.");
    assertThat(sendPage(answers.with("fact-born", LocalDate.of(2030, 1, 1))))
        .contains("in the future", "A fall.");
    assertRefused(
        desk.send(answers, textFile("Good.txt", "Fine."), textFile("Empty.txt", "")), "is empty");
    assertThat(sendPage(answers, textFile("Empty.txt", ""))).contains("is empty");
    assertRefused(desk.send(answers.with(Referrer.EMAIL, "jo at larch")), "correct format");
    assertThat(desk.flow(answers, Optional.of(Duration.ofSeconds(150))).send())
        .contains("try again in 3 minutes", CONTACT, "A fall.");

    ReferralCommand.Refer opened = desk.flow(answers).form().command();
    desk.turn(false);
    assertRefused(desk.form.send(desk.id, opened, Optional::empty), "not taking referrals");
    assertThat(html(PublicReferralPages.closed(answers, "")))
        .contains("has not been sent", "A fall.");
    assertThat(List.of(desk.id, "nowhere", "Not an id"))
        .allMatch(id -> desk.form.form(id).isEmpty());
    assertThat(desk.count(Filter.WAITING)).isZero();
    assertThat(desk.orphans()).isEmpty();
  }

  @Test
  void is_stored_once_and_accepted_once_when_two_arrive_together() throws Exception {
    List<String> references = together(() -> desk.sent("A fall."), () -> desk.sent("A fall."));
    assertThat(references).containsOnly(references.get(0));
    assertThat(desk.orphans()).isEmpty();
    assertThat(desk.mail()).hasSize(1);

    AcceptReferral accept = new AcceptReferral(references.get(0), Optional.empty());
    assertThat(together(() -> desk.execute("mo", accept), () -> desk.execute("sam", accept)))
        .filteredOn(outcome -> !(outcome instanceof Outcome.Done))
        .singleElement()
        .satisfies(second -> assertThat(refusal(second)).contains("has already accepted"));
    assertThat(sendPage(desk.answers("A fall."), textFile("Notes.txt", "Her notes.")))
        .contains(references.get(0), "sent more than once");
    assertThat(desk.accept(desk.sent("Another.")).reference()).endsWith("-0002");
  }

  private static <T> List<T> together(Callable<T> first, Callable<T> second) throws Exception {
    return Concurrently.call(List.of(first, second));
  }

  @Test
  void has_a_receipt_that_repeats_nothing_and_waits_for_the_mail_server() {
    String referral = desk.sent("A fall.");
    desk.outbox.markFailed(desk.outbox.next(desk.partnership).orElseThrow(), MailFailure.AWAY);
    assertThat(desk.view("mo", referral).unreached()).isTrue();
    desk.waitDays(1);

    List<RenderedMail> mail = desk.mail();

    assertThat(mail)
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrder(desk.address, "sam@example.org");
    assertThat(mail.toString())
        .contains(referral, "Accept or decline")
        .doesNotContain("Penn", "Larch", "Alder", "A fall", "Notes.txt", "Appraisal");
    assertThat(desk.view("mo", referral).unreached()).isFalse();
  }

  @Test
  void is_still_taken_once_its_address_has_had_five_receipts() {
    for (int number = 1; number <= 6; number++) {
      FormData answers =
          desk.answers("A fall.")
              .with(Referrer.EMAIL, desk.address.replace("@", "+" + number + "@"));
      assertThat(done(desk.send(answers)).emailed()).isEqualTo(number <= 5);
    }
    assertThat(desk.mail()).hasSize(5);
    assertThat(desk.count(Filter.WAITING)).isEqualTo(6);
  }

  @Test
  @Tag("long")
  void has_limits_on_the_size_of_a_file_and_on_how_many_can_wait() {
    assertThat(sendPage(desk.answers("A fall."), textFile("Big.txt", "a".repeat(11 << 20))))
        .contains("is larger than 10");
    IntStream.range(0, 210).forEach(number -> desk.send(desk.answers("Fall " + number)));
    assertThat(desk.count(Filter.WAITING)).isEqualTo(200);
    assertThat(sendPage(desk.answers("A scald.")))
        .contains("cannot take your referral", CONTACT, "A scald.");
    desk.waitDays(1);
    assertThat(desk.mail()).as("five receipts, one task and two warnings of the limit").hasSize(8);
    assertThat(html(desk.flow(FormData.empty()).journey().show("you", false, "")))
        .contains(CONTACT);
    assertThat(inboxPage("mo")).contains("is refusing new referrals");

    done(
        desk.decline(
            "mo",
            "Junk.",
            desk.waiting("mo").items().rows().stream()
                .map(item -> item.row().reference())
                .toArray(String[]::new)));

    assertThat(inboxPage("mo")).doesNotContain("is refusing new referrals");
    assertThat(sendPage(desk.answers("A scald."))).contains("Referral received");
  }

  @Test
  void has_a_switch_that_warns_of_an_incomplete_privacy_notice() {
    assertThat(inboxPage("mo"))
        .contains("anyone can also read", "Your privacy notice is not complete", "/privacy/edit\"");

    done(
        desk.casework
            .privacyNotices()
            .save(
                desk.user("mo"),
                new SavePrivacyNotice(
                    "The council", "dpo@example.org", "Public task", "", "", false),
                NOW));

    assertThat(inboxPage("mo")).contains("anyone can also read").doesNotContain("is not complete");
  }

  private String inboxPage(String person) {
    ReferralInbox listed = desk.waiting(person);
    var notice = desk.casework.privacyNotices().find(desk.user(person)).orElseThrow();
    var page = ReferralInboxPage.of(listed, desk.casework.referralInbox().senders(listed), notice);
    return RenderedPages.render("cases/referral/inbox.vm", Page.plain("Referrals"), page);
  }

  @Test
  void is_declined_with_others_or_not_at_all_and_can_then_be_made_again() {
    String first = desk.sent("A fall.");
    String second = desk.sent("A scald.");
    String accepted = desk.sent("A cut.");
    desk.accept(accepted);
    assertThat(inboxPage("mo"))
        .contains(
            "Jo Penn, Larch House, " + desk.address,
            "name=\"referrals\" type=\"checkbox\" value=\"" + first,
            "> " + first + "</span>",
            "?page=1&amp;select=all");
    assertThat(inboxPage("eve")).contains(first).doesNotContain("Penn", "checkbox");
    assertThat(desk.decline("eve", "Junk.", first)).isInstanceOf(Outcome.NotFound.class);
    assertThat(
            desk.decline("mo", "Junk.", first, new ReferralDesk(installation).sent("Elsewhere.")))
        .isInstanceOf(Outcome.NotFound.class);
    assertRefused(desk.decline("mo", "Junk."), "Select the referrals");
    assertRefused(
        desk.decline("sam", "Junk.", first, accepted),
        "Mo has already accepted referral " + accepted);
    assertThat(desk.count(Filter.WAITING)).isEqualTo(2);

    assertThat(done(desk.decline("mo", "Junk.", first, second, first)).items().rows()).isEmpty();

    assertThat(List.of(first, second))
        .allMatch(referral -> desk.view("eve", referral).reason().equals("Junk."));
    assertThat(desk.mail())
        .filteredOn(mail -> mail.toString().contains("have declined"))
        .hasSize(2);
    assertThat(desk.sent("A fall.")).isNotEqualTo(first);
  }

  @Test
  void has_its_files_searched_and_bundled_for_subject_access() throws IOException {
    String referral =
        done(desk.send(desk.answers("A fall."), textFile("Notes.txt", "Una Birch saw it.")))
            .reference();
    desk.maintenance.run("node", Duration.ofMinutes(1));

    assertThat(recordsAbout("Una Birch")).containsExactly("referral:" + referral);
    assertThat(bundledFiles(referral, List.of())).containsExactly("Una Birch saw it.");
    assertThat(bundledFiles(referral, List.of("Nia Alder"))).as("the redacted copy").isEmpty();

    String reference = desk.accept(referral).reference();
    assertThat(recordsAbout("Una Birch")).containsExactly("case:" + reference);
  }

  @Test
  void has_a_redacted_copy_without_the_referrer() {
    var id = new RecordId(RecordId.Kind.REFERRAL, desk.sent("A fall."));
    var selection =
        new Selection(
            new PersonQuery(List.of("Una Birch"), Optional.empty()),
            Map.of(id, Selection.Scope.WHOLE),
            Set.of(),
            Map.of(),
            Map.of());
    var service = desk.casework.subjectAccess();

    assertThat(
            service
                .bundle(desk.user("mo"), selection, desk.attachments)
                .orElseThrow()
                .documents()
                .toString())
        .contains("@", "Referrer’s name");
    assertThat(
            service
                .redactedCopy(desk.user("mo"), selection, List.of())
                .orElseThrow()
                .documents()
                .toString())
        .contains("A fall.")
        .doesNotContain("@", "Referrer’s name");
  }

  private List<String> bundledFiles(String referral, List<String> redact) throws IOException {
    var selection =
        new Selection(
            new PersonQuery(List.of("Una Birch"), Optional.empty()),
            Map.of(new RecordId(RecordId.Kind.REFERRAL, referral), Selection.Scope.WHOLE),
            Set.of(),
            Map.of(),
            Map.of());
    ByteArrayOutputStream bundle = new ByteArrayOutputStream();
    var service = desk.casework.subjectAccess();
    (redact.isEmpty()
            ? service.bundle(desk.user("mo"), selection, desk.attachments)
            : service.redactedCopy(desk.user("mo"), selection, redact))
        .orElseThrow()
        .writeTo(bundle);
    List<String> texts = new ArrayList<>();
    try (var zip = new ZipInputStream(new ByteArrayInputStream(bundle.toByteArray()))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().startsWith("attachments/")) {
          texts.add(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return texts;
  }

  @Test
  void is_open_to_the_scrutineer_once_declined_and_never_to_a_member() {
    String referral = desk.sent("A fall.");
    assertThat(desk.view("eve", referral).sent()).isEmpty();
    assertThat(desk.execute("eve", new DeclineReferral(referral, "No.")))
        .isInstanceOf(Outcome.NotFound.class);
    assertThat(desk.casework.referralInbox().turn(desk.user("dee"), false, NOW))
        .isInstanceOf(Outcome.NotFound.class);
    assertRefused(desk.execute("mo", new DeclineReferral(referral, " ")), "Enter the reason");

    done(desk.execute("mo", new DeclineReferral(referral, "Another area.")));

    PublicReferralView view = desk.view("eve", referral);
    assertThat(
            RenderedPages.render(
                "cases/referral/received.vm",
                Page.plain("Referral"),
                new ReceivedReferralPage(view, List.of(), true)))
        .contains("Declined by Mo", "Another area.", "A fall.", "Notes.txt")
        .doesNotContain("Legal hold", "Decline it");
    assertThat(desk.casework.referralInbox().view(desk.user("dee"), referral)).isEmpty();
    assertThat(desk.mail().toString()).contains("declined").doesNotContain("Another area");
  }

  @Test
  void that_was_declined_is_found_held_and_erased() {
    String referral = desk.sent("A fall.");
    EraseReferral erase = new EraseReferral(referral, "Oli Alder’s period has ended.");
    assertRefused(desk.execute("mo", erase), "Accept or decline");
    FileView file =
        done(desk.execute("mo", new DeclineReferral(referral, "Another area."))).files().get(0);
    assertThat(recordsAbout("Oli Alder")).containsExactly("referral:" + referral);
    desk.waitDays(183);
    assertThat(desk.count(Filter.DUE)).isZero();
    desk.waitDays(1);
    assertThat(desk.count(Filter.DUE)).isOne();
    assertThat(desk.casework.retention().list(desk.user("mo")).orElseThrow().past())
        .extracting(RetentionView.Row::counted)
        .containsExactly("6 months after it was declined on 1 June 2026");

    done(desk.execute("mo", new HoldReferral(referral, true, "An inquest.")));
    assertThat(desk.count(Filter.DUE)).isZero();
    assertRefused(desk.execute("mo", erase), "legal hold");
    done(desk.execute("mo", new HoldReferral(referral, false, "It has ended.")));
    assertThat(done(desk.execute("mo", erase)).reason()).isEmpty();

    assertThat(recordsAbout("Oli Alder")).isEmpty();
    assertThat(desk.attachments.openChecked(desk.user("mo"), file)).isEmpty();
    assertThat(desk.orphans()).extracting(FileRow::id).containsExactly(file.id());
    assertThat(desk.count(Filter.DECLINED)).isOne();
    PeopleHistory history = desk.auditTrail(desk.user("eve"));
    assertThat(history.entries().toString()).contains("period has ended").doesNotContain("Alder");
    assertThat(history.entries().stream().map(entry -> history.entryFormatter().of(entry).title()))
        .contains(
            "Public referral form turned on",
            "Public referral declined: " + referral,
            "Public referral erased: " + referral);
  }

  private List<String> recordsAbout(String name) {
    return desk.recordsAbout(desk.user("mo"), name).stream()
        .map(result -> result.id().text())
        .toList();
  }

  @Test
  void forgets_the_address_when_its_case_has_an_erasure() {
    CaseView view = desk.accept(desk.sent("A fall."));
    var erase = erasure(3, Referrer.EMAIL);
    desk.onCase(desk.user("mo"), view.reference(), erase);
    assertThat(desk.mail()).extracting(RenderedMail::address).doesNotContain(desk.address);
  }

  @Test
  void can_be_entered_for_an_unlisted_organisation_by_the_business_unit_only() {
    Caller manager = desk.caller(desk.user("mo"));
    ReferralForm form =
        new ReferralForm(
            manager.framework().pathway("appraisal").orElseThrow(),
            manager,
            desk.answers("A fall."),
            Optional.empty());
    assertThat(form.errors()).isEmpty();

    CaseView view = desk.refer(manager.user(), form.command());

    assertThat(view.formatter().of(view.history().get(2)).answers())
        .contains(new FormattedAnswer("Referrer’s name", "Jo Penn"));
    assertThat(Addressee.all(view))
        .extracting(Addressee::title)
        .containsExactly("Reply to the referral from Larch House");
    assertThat(desk.casework.cases().refer(desk.user("dee"), form.command(), NOW))
        .isInstanceOf(Outcome.Refused.class);
  }

  @Test
  void asks_which_organisation_refers_under_an_agency_that_stands_for_several() {
    FormData unnamed =
        desk.answers("A fall.").with("agency", "council").with(Referrer.ORGANISATION, "");
    FormData mistyped = unnamed.with(Referrer.EMAIL, "jo@larch");
    assertThat(sendPage(mistyped)).doesNotContain("Enter the name of the organisation");

    done(
        desk.casework
            .organisations()
            .execute(
                desk.user("mo"),
                new OrganisationCommand.AddOrganisation(
                    new OrganisationDetails(
                        "council", "Mill School", "", Optional.empty(), Optional.empty()),
                    Optional.empty(),
                    false),
                CommandOptions.now()));

    assertThat(sendPage(unnamed))
        .contains("Enter the name of the organisation")
        .doesNotContain("Mill School");
  }
}
