package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.miltonKeynesReferral;
import static org.candour.deploy.fixture.Commands.recordFinding;
import static org.candour.deploy.fixture.Commands.refusal;
import static org.candour.deploy.fixture.Values.pastFinding;
import static org.candour.deploy.fixture.Values.pastReview;
import static org.candour.deploy.fixture.Values.textFile;
import static org.candour.deploy.fixture.Values.words;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.candour.api.assurance.learning.LearningCommandParser;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.meetings.business.BusinessCommandParser;
import org.candour.application.Casework;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.copies.Copy;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.DisclosureCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.StoredData;
import org.candour.deploy.fixture.Values;
import org.candour.domain.body.Agency;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.meetings.BusinessItem;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("Text that leaves a case")
class SharedTextTest {
  private static final TenantUser UNIT = user("grace-adeyemi");
  private static final TenantUser SURGERY = user("sunil-mehra");
  private static final TenantUser MEMBER = user("joanne-tranter");
  private static final TenantUser OTHER_MEMBER = user("kwame-boateng");
  private static final ErasureCommand.Erase ERASE_NAME = erasure(2, "subject-name");
  private static final String BODY = "csp";
  private static final CommandOptions CONFIRMED = NOW.confirmingMatches("It is someone else.");

  @AutoClose private static final DemoFixture fixture = DemoFixture.copyOf("mk-together");
  private static final Casework casework = fixture.casework;
  private static String meeting;

  @BeforeAll
  static void open() throws Exception {
    meeting = fixture.book(UNIT, BODY, new OnDate(LocalDate.of(2026, 9, 1)));
  }

  @Test
  void is_checked_in_the_reason_for_a_delay() {
    String reference = refer("Orla Pemberley");
    LocalDate today = LondonTime.dayOf(casework.now());
    DelayCommand delay =
        new DelayCommand.StartDelay(
            REVIEW, DelayKind.INQUEST, today, today.plusDays(30), "The inquest on Orla is in May.");
    assertRefused(fixture.attempt(UNIT, reference, delay), "“Orla”");
  }

  @Test
  void takes_a_reason_each_time_its_audience_widens() {
    String reference = refer("Robin Quennell");
    assertRefused(finding(reference, "Quennell was not seen alone.", false, NOW), "“Quennell”");
    done(finding(reference, "Quennell was not seen alone.", false, CONFIRMED));
    String id = new LearningJournal(history(reference)).findings().get(0).id();
    LearningCommand share =
        new LearningCommand.ClassifyFinding(
            REVIEW, id, List.of("neglect"), false, false, true, List.of(), Optional.empty());

    assertRefused(casework.learning().execute(UNIT, reference, share, NOW), "“Quennell”");
    assertThat(sharedFindings()).doesNotContain("Quennell");
    done(casework.learning().execute(UNIT, reference, share, CONFIRMED));
    fixture.onLearning(UNIT, reference, share);
    assertThat(sharedFindings()).contains("Quennell");
    assertThat(history(reference).toString()).contains("It is someone else.");
  }

  private static ReviewFinding onlyFinding(String reference) {
    List<ReviewFinding> all = new LearningJournal(history(reference)).findings();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  private static Outcome<?> reword(
      TenantUser by, String reference, String text, boolean shared, CommandOptions options) {
    String request =
        "{'do': 'classify-finding', 'review': 'review-1', 'themes': ['neglect'], 'finding': '%s', 'text': '%s', 'shared': %s}"
            .formatted(onlyFinding(reference).id(), text, shared);
    return casework
        .learning()
        .execute(by, reference, LearningCommandParser.read(json(request), false), options);
  }

  @Test
  void is_checked_in_each_new_wording_of_a_finding() {
    String reference = refer("Ysolt Brack");
    done(finding(reference, "Ysolt was not heard.", true, CONFIRMED));
    ReviewFinding first = onlyFinding(reference);

    assertRefused(reword(UNIT, reference, "Brack was not heard.", true, NOW), "“Brack”");
    done(reword(UNIT, reference, "Nobody asked Fenwick.", true, NOW));
    assertThat(onlyFinding(reference))
        .isEqualTo(
            new ReviewFinding(
                first.sequence(), first.day(), "Nobody asked Fenwick.", first.filed()));
    assertThat(sharedFindings()).contains("Nobody asked Fenwick.").doesNotContain("Ysolt");

    done(onCase(reference, "{'do': 'record-facts', 'facts': {'subject-name': 'Ys Fenwick'}}", NOW));
    assertThat(sharedFindings()).doesNotContain("Fenwick");
    assertThat(referred(reference)).hasSize(1);

    done(reword(UNIT, reference, "Nobody asked the lodger.", true, NOW));
    assertThat(sharedFindings()).contains("the lodger");
    assertThat(referred(reference)).isEmpty();
    fixture.eraseText(UNIT, reference, "the lodger");
    assertThat(sharedFindings()).doesNotContain("the lodger", "Fenwick", "Ysolt");
  }

  @Test
  void is_checked_in_the_latest_wording_of_a_finding_when_it_is_shared() {
    String reference = refer("Emeric Tolland");
    done(finding(reference, "Nobody visited.", false, NOW));
    done(reword(UNIT, reference, "Tolland had no visit.", false, CONFIRMED));

    assertRefused(reword(UNIT, reference, "Tolland had no visit.", true, NOW), "“Tolland”");
  }

  @Test
  void is_reworded_in_a_finding_by_any_full_reader_until_it_is_shared() {
    String reference = refer("Corin Maddox");
    TenantUser reader = user("helen-marsh");
    done(finding(reference, "Nobody rang.", false, NOW));
    done(reword(reader, reference, "Nobody rang back.", false, NOW));
    assertThat(onlyFinding(reference).text()).isEqualTo("Nobody rang back.");
    assertRefused(reword(reader, reference, "x".repeat(2001), false, NOW), "2,000 characters");
    var blank =
        new CorrectionCommand.Correct(
            onlyFinding(reference).sequence(), LearningEvent.FINDING, words(" "));
    assertRefused(fixture.attempt(UNIT, reference, blank), "Enter the finding");
    assertRefused(
        reword(user("imran-qureshi"), reference, "All was well.", false, NOW), "Scrutineers");

    done(reword(UNIT, reference, "Nobody rang back.", true, NOW));
    assertRefused(reword(reader, reference, "All was well.", true, NOW), "Only the business unit");
    done(reword(reader, reference, "Nobody rang back.", true, NOW));
  }

  @Test
  void is_checked_in_an_action_its_correction_and_its_files() throws IOException {
    String reference = refer("Tamsin Yaxley");
    assertRefused(action(reference, "Visit Tamsin.", NOW), "“Tamsin”");
    long sequence = done(action(reference, "Visit the family.", NOW)).history().size();
    assertRefused(
        fixture.attempt(
            UNIT,
            reference,
            new CorrectionCommand.Correct(
                sequence, ActionPlanEvent.ActionAgreed.TEXT, words("Visit the Yaxleys."))),
        "“Yaxleys”");
    assertRefused(
        attach(
            new AttachmentTarget.InCase(
                reference,
                Optional.of(new ReviewStepKey(REVIEW, "action-1")),
                Optional.empty(),
                Optional.empty()),
            "Tamsin was seen."),
        "“Tamsin”");
    assertRefused(attach(papers(), "Tamsin Yaxley was seen."), "“Tamsin Yaxley”");
    done(attach(new AttachmentTarget.InCase(reference), "Tamsin Yaxley was seen."));
  }

  @Test
  void is_withheld_when_a_name_in_it_joins_the_family() {
    String reference = refer("Orla Vantage");
    done(finding(reference, "Nobody asked about Kasimir.", true, NOW));
    assertThat(sharedFindings()).contains("Kasimir");

    done(
        onCase(
            reference, "{'do': 'record-facts', 'facts': {'subject-name': 'Orla Kasimir'}}", NOW));
    assertThat(sharedFindings()).doesNotContain("Kasimir");
    assertThat(casework.learning().findings(UNIT))
        .filteredOn(item -> item.text().contains("Kasimir"))
        .extracting(LearningItem::shared)
        .containsExactly(false);
    done(
        casework
            .referredTexts()
            .confirm(
                UNIT,
                new DisclosureCommand.ConfirmMatches(
                    referred(reference).get(0).id(), "It is a ward."),
                NOW));
    assertThat(sharedFindings()).contains("Kasimir");
    assertThat(referred(reference)).isEmpty();
  }

  @Test
  void is_checked_for_a_linked_cases_people_who_are_named_only_to_its_readers() {
    String reference = refer("Perrin Oakshott");
    String linked = refer("Isolde Farthingale");
    done(
        casework
            .caseLinks()
            .execute(
                UNIT,
                reference,
                new CaseLinkCommand.LinkCase(linked, CaseLinkEvent.Relation.SAME_FAMILY),
                NOW));
    assertRefused(action(reference, "Visit Isolde.", NOW), "“Isolde”");

    fixture.declareConflict(UNIT, linked, UNIT.person());
    done(action(reference, "Visit Isolde.", NOW));
  }

  @Test
  void is_checked_for_restricted_sentences_however_they_are_punctuated() {
    String reference = refer("Wilfred Garrowby");
    done(
        onCase(
            reference,
            "{'do': 'do-step', 'review': 'review-1', 'step': 'threshold-agreement', 'answer': 'strategy-meeting'}",
            NOW));
    String step = "agency-information";
    TenantUser police = user("tom-ferris");
    done(
        casework
            .returnRequests()
            .execute(
                UNIT,
                reference,
                new ReturnRequestCommand.RequestReturns(
                    REVIEW,
                    step,
                    Set.of("tvp"),
                    List.of(),
                    Map.of("tvp", police.person()),
                    Map.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    Map.of(),
                    false),
                NOW));
    done(
        casework
            .returns()
            .execute(
                police,
                reference,
                new ReturnCommand.SendReturn(
                    REVIEW,
                    step,
                    "tvp",
                    Optional.of("return"),
                    Map.of("what-is-known", words("The uncle's phone is watched.")),
                    Map.of()),
                NOW));
    fixture.restrict(police, reference, step, "tvp", "what-is-known");

    assertRefused(
        action(reference, "The uncle’s phone is watched.", CONFIRMED), "an agency has restricted");
    done(finding(reference, "Calls were not checked.", false, NOW));
    assertRefused(
        reword(UNIT, reference, "The uncle’s phone is watched.", false, CONFIRMED),
        "an agency has restricted");
    assertRefused(item(UNIT, "The uncle’s phone is watched", NOW), "an agency has restricted");
  }

  @Test
  void cannot_be_used_to_try_names() {
    String reference = refer("Imogen Zellweger");
    assertThat(refusal(item(UNIT, "Imogen Zellweger", NOW)))
        .contains("“Imogen Zellweger”")
        .doesNotContain(reference);
    done(item(UNIT, "Imogen from the library", NOW));
    done(item(MEMBER, "About Imogen Zellweger", NOW));

    assertThat(referred(reference))
        .singleElement()
        .extracting(ReferredText::author)
        .isEqualTo("Joanne Tranter");
    assertThat(casework.referredTexts().list(MEMBER)).isEmpty();
    assertRefused(
        casework
            .referredTexts()
            .confirm(
                MEMBER,
                new DisclosureCommand.ConfirmMatches(referred(reference).get(0).id(), "Fine."),
                NOW),
        "no longer");
  }

  @Test
  void keeps_an_unchecked_agenda_item_for_its_author_and_the_readers_of_the_case() {
    String reference = refer("Tobias Quarrie");
    done(item(MEMBER, "Why was Tobias James Quarrie not seen?", NOW));
    done(item(MEMBER, "Tobias Marsden will speak on training", NOW));

    assertThat(businessFor(OTHER_MEMBER)).doesNotContain("Quarrie").contains("Tobias Marsden");
    assertThat(businessFor(MEMBER)).contains("Quarrie");
    var target = new PackTarget.OfMeeting(BODY, meeting);
    done(fixture.packs.make(UNIT, target));
    fixture.packPdfs.run("node", true);
    assertThat(fixture.packs.view(UNIT, target, 1).orElseThrow().parts().toString())
        .contains("Quarrie");
    assertThat(fixture.packs.view(OTHER_MEMBER, target, 1).orElseThrow().parts().toString())
        .contains("Tobias Marsden")
        .doesNotContain("Quarrie");
    assertThat(businessFor(UNIT)).contains("Quarrie");
    assertThat(referred(reference)).extracting(ReferredText::withheld).containsExactly(true);

    var confirm =
        new DisclosureCommand.ConfirmMatches(referred(reference).get(0).id(), "A councillor.");
    done(casework.referredTexts().confirm(UNIT, confirm, NOW));
    assertThat(businessFor(OTHER_MEMBER)).contains("Quarrie");
  }

  @Test
  void shows_an_agenda_item_once_it_is_reworded_but_not_its_unchecked_paper() throws IOException {
    refer("Linnet Ashgrove");
    done(item(MEMBER, "About Linnet Ashgrove", NOW));
    String id = itemFor(UNIT, "About Linnet Ashgrove").id();
    var reword =
        json(
            "{'do': 'change-item', 'item': '"
                + id
                + "', 'title': 'Waiting lists', 'inPublic': true}");
    done(casework.business().execute(UNIT, BODY, meeting, BusinessCommandParser.read(reword), NOW));
    var papers = new AttachmentTarget.AtMeeting(BODY, meeting, Optional.of(id));
    done(fixture.attachments.attach(MEMBER, papers, file("Linnet Ashgrove waited."), NOW));
    done(fixture.attachments.attach(MEMBER, papers, file("Forty children waited."), NOW));

    assertThat(businessFor(OTHER_MEMBER)).doesNotContain("Ashgrove");
    assertThat(itemFor(OTHER_MEMBER, "Waiting lists").papers()).hasSize(1);
    assertThat(itemFor(MEMBER, "Waiting lists").papers()).hasSize(2);
    assertThat(itemFor(UNIT, "Waiting lists").papers()).hasSize(2);
  }

  private static BusinessItem itemFor(TenantUser reader, String title) {
    return casework.business().view(reader, BODY, meeting).orElseThrow().items().stream()
        .filter(item -> item.title().equals(title))
        .findFirst()
        .orElseThrow()
        .item();
  }

  /** Returns the agenda, the list of what is coming up and the preview of the public part. */
  private static String businessFor(TenantUser reader) {
    BusinessService business = casework.business();
    return business.view(reader, BODY, meeting).orElseThrow().items().stream()
            .map(BusinessView.Item::title)
            .toList()
        + business.upcoming(reader, BODY).orElseThrow().items().toString()
        + business.preview(reader, BODY, meeting).orElseThrow().release().summary();
  }

  @Test
  void loses_an_erased_name_and_keeps_the_rest() throws IOException {
    String reference = refer("Lucan Tranter");
    done(action(reference, "Visit Lucan with Joanne Tranter.", CONFIRMED));
    done(finding(reference, "Lucan Tranter was not heard.", true, CONFIRMED));
    done(item(UNIT, "An update on Lucan Tranter", CONFIRMED));
    done(attach(new AttachmentTarget.InCase(reference), "Lucan was seen."));
    done(fixture.attachments.attach(UNIT, papers(), file("About Lucan Tranter."), CONFIRMED));
    done(finding(refer("Odile Farthing"), "As with Lucan Tranter.", true, NOW));

    assertThat(copiesOfName(reference))
        .extracting(Copy::fate)
        .containsExactly(
            Copy.Fate.REDACTED,
            Copy.Fate.REDACTED,
            Copy.Fate.UPLOADED,
            Copy.Fate.REDACTED,
            Copy.Fate.REDACTED,
            Copy.Fate.ERASED);

    CaseView after = fixture.onCase(UNIT, reference, ERASE_NAME);

    assertThat(after.formatter().of(after.history().get(after.history().size() - 1)).by())
        .isEqualTo("Candour, automatically");
    assertThat(after.assessment().plan().actions().get(0).description().displayText())
        .isEqualTo("Visit " + Redactor.MARKER + " with Joanne Tranter.");
    assertThat(sharedFindings())
        .contains(Redactor.MARKER + " was not heard.")
        .doesNotContain("Lucan");
    assertThat(casework.business().view(MEMBER, BODY, meeting).orElseThrow().items())
        .extracting(BusinessView.Item::title)
        .contains("An update on " + Redactor.MARKER);
    for (String subject : List.of(after.id(), Ids.ofBody(BODY))) {
      List<StoredValue> stored =
          fixture.store.inTransactionWithRetry(
              tx -> tx.journals().values(UNIT.partnership(), subject));
      assertThat(stored.stream().flatMap(value -> value.content().stream()).map(ByteString::utf8))
          .isNotEmpty()
          .noneMatch(text -> text.contains("Lucan"));
    }
    assertThat(casework.overview().view(UNIT, reference).orElseThrow().intact()).isTrue();
  }

  @Test
  void a_paper_with_a_name_made_of_everyday_words_is_a_copy() throws IOException {
    String reference = refer("April Law");
    done(
        fixture.attachments.attach(
            UNIT, papers(), file("School support for April Law."), CONFIRMED));

    assertThat(copiesOfName(reference))
        .filteredOn(copy -> copy.label().contains("Attached file"))
        .extracting(Copy::fate)
        .containsExactly(Copy.Fate.ERASED);
  }

  @Test
  void a_scan_may_hold_an_erased_name_although_its_properties_do_not() throws IOException {
    String reference = refer("Nerys Ottoway");
    ByteArrayOutputStream scan = new ByteArrayOutputStream();
    try (PDDocument pdf = new PDDocument()) {
      pdf.addPage(new PDPage());
      pdf.getDocumentInformation().setProducer("Office scanner");
      pdf.save(scan);
    }
    done(
        fixture.attachments.attach(
            UNIT,
            new AttachmentTarget.InCase(reference),
            new IncomingFile("Scan.pdf", new ByteArrayInputStream(scan.toByteArray())),
            NOW));

    assertThat(copiesOfName(reference)).extracting(Copy::fate).containsExactly(Copy.Fate.UPLOADED);
  }

  @Test
  void imported_history_loses_an_erased_name() {
    String reference = refer("Ines Marlowe");
    String text = "Ask about Ines Marlowe.";
    PastItem finding = pastFinding("F", text, List.of());
    LocalDate received = LocalDate.of(2020, 5, 6);
    PastReview past =
        pastReview("OLD-1", "child-rapid-review", received, List.of(), finding)
            .reworded(any -> text);
    fixture.installation.saveHistory(UNIT.partnership(), List.of(past));

    assertThat(copiesOfName(reference))
        .containsExactly(new Copy("Past review " + past.reference(), Copy.Fate.REDACTED));

    fixture.onCase(UNIT, reference, ERASE_NAME);

    assertThat(casework.history().view(UNIT, past.id()).orElseThrow().review())
        .isEqualTo(past.reworded(earlier -> "Ask about " + Redactor.MARKER + "."));
  }

  @Test
  void an_organisations_name_can_be_erased() {
    ErasureScope scope = new ErasureScope.Partnership();
    StoredData.Item item =
        casework.erasure().list(UNIT, scope).orElseThrow().items().stream()
            .filter(found -> found.label().endsWith("Name and location"))
            .findFirst()
            .orElseThrow();
    Predicate<Agency> named =
        agency ->
            agency.isOrganisation()
                && item.label().contains(agency.name().replaceFirst(" \\(.*", ""));
    assertThat(framework().agencies().values()).anyMatch(named);
    fixture.eraseItems(UNIT, scope, Set.of(item.id()));
    assertThat(framework().agencies().values()).noneMatch(named);
  }

  @Test
  void a_board_that_only_receives_a_report_sees_that_report() {
    List<CaseView> received = new ArrayList<>();
    String reference = fixture.caseOf(UNIT, "Maureen Oakes");
    for (DemoUser person : DemoUser.all()) {
      TenantUser reader = new TenantUser(UNIT.partnership(), person.person());
      casework
          .cases()
          .view(reader, reference)
          .filter(view -> view.isLimited() && view.assessment().facts().values().isEmpty())
          .ifPresent(received::add);
    }
    assertThat(received)
        .isNotEmpty()
        .allSatisfy(
            view -> {
              assertThat(view.history())
                  .filteredOn(entry -> entry.event().attachedFile().isPresent())
                  .hasSize(1);
              assertThat(view.history())
                  .noneMatch(
                      entry ->
                          entry.event() instanceof CommissionEvent
                              || entry.event() instanceof FamilyEvent);
              Sitting sitting =
                  view.history().stream()
                      .flatMap(entry -> entry.event().basedOnSitting().stream())
                      .findFirst()
                      .orElseThrow();
              assertThat(
                      casework
                          .meetings()
                          .view(view.caller().user(), sitting.body(), sitting.meeting())
                          .orElseThrow()
                          .status()
                          .items())
                  .isNotEmpty();
            });
  }

  private static TenantUser user(String id) {
    return Values.user("mk-together", id);
  }

  private static Framework framework() {
    return casework.partnerships().resolveCaller(UNIT).orElseThrow().framework();
  }

  private static JsonRequest json(String text) {
    try {
      return JsonRequest.of((ObjectNode) new ObjectMapper().readTree(text.replace('\'', '"')));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String refer(String name) {
    return fixture.refer(UNIT, miltonKeynesReferral(name)).reference();
  }

  private static Outcome<CaseView> onCase(
      String reference, String command, CommandOptions options) {
    return casework
        .cases()
        .execute(UNIT, reference, CaseCommandParser.read(json(command), framework()), options);
  }

  private static Outcome<CaseView> action(String reference, String text, CommandOptions options) {
    return onCase(
        reference,
        "{'do': 'agree-actions', 'review': 'review-1', 'recommends': 'Listen.', 'actions': [{'what': '"
            + text
            + "', 'measure': 'Done.', 'agency': 'mkcc', 'by': '2026-09-01'}]}",
        options);
  }

  private static Outcome<?> finding(
      String reference, String text, boolean shared, CommandOptions options) {
    return casework
        .learning()
        .execute(UNIT, reference, recordFinding(text, shared, "neglect"), options);
  }

  private static Outcome<?> item(TenantUser by, String title, CommandOptions options) {
    return casework
        .business()
        .execute(
            by,
            BODY,
            meeting,
            BusinessCommandParser.read(
                json("{'do': 'add-item', 'title': '" + title + "', 'inPublic': true}")),
            options);
  }

  private static Outcome<?> attach(AttachmentTarget target, String text) throws IOException {
    return fixture.attachments.attach(UNIT, target, file(text), NOW);
  }

  private static IncomingFile file(String text) {
    return textFile("Notes.txt", text);
  }

  private static List<JournalEntry> history(String reference) {
    return fixture.view(UNIT, reference).history();
  }

  private static String sharedFindings() {
    return casework.learning().findings(SURGERY).toString();
  }

  private static List<ReferredText> referred(String reference) {
    return casework.referredTexts().list(UNIT).orElseThrow().stream()
        .filter(text -> text.matched().reference().equals(reference))
        .toList();
  }

  private static AttachmentTarget papers() {
    return new AttachmentTarget.AtMeeting(BODY, meeting);
  }

  private static List<Copy> copiesOfName(String reference) {
    ErasureScope scope = new ErasureScope.Case(reference);
    return casework.erasure().preview(UNIT, scope, ERASE_NAME).orElseThrow().copies();
  }
}
