package org.candour.deploy.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.publication.PublishingCase.REVIEW;
import static org.candour.deploy.publication.PublishingCase.STEP;
import static org.candour.deploy.publication.PublishingCase.done;
import static org.candour.deploy.publication.PublishingCase.refusal;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.IdentifierMatch;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.reporting.exceptions.CaseExceptions;
import org.candour.application.reporting.exceptions.ExceptionLine;
import org.candour.application.reporting.figures.FullReviews;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.application.reviews.publication.ReleaseSearch;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.EarlierRelease;
import org.candour.document.read.inspect.TextLocation;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.PublishedFileKind;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.summary.ExceptionItem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
class PublicationTest {
  private static final Map<String, Value> UNTIL =
      Map.of("until", new Value.Moment(new OnDate(LocalDate.of(2027, 7, 1))));

  private static InstallationFixture installation;

  private final PublishingCase review = new PublishingCase(installation);

  @BeforeAll
  static void start() throws Exception {
    installation = InstallationFixture.create();
  }

  @AfterAll
  static void stop() {
    installation.close();
  }

  @Test
  void a_name_in_a_report_that_a_board_receives_goes_to_the_business_unit() {
    PublishingCase withBoard = PublishingCase.withBoard(installation);
    withBoard.signedOff("Nia Alder was seven.", "whole");
    review.signedOff("Nia Alder was seven.", "whole");

    assertThat(withBoard.casework.referredTexts().list(withBoard.user("mo")).orElseThrow())
        .extracting(text -> text.matched().reference())
        .containsExactly(withBoard.reference);
    assertThat(review.casework.referredTexts().list(review.user("mo")).orElseThrow()).isEmpty();
  }

  @Test
  void publishing_completes_the_step_and_shows_nothing_else_of_the_case() throws IOException {
    review.published();
    review.waitDays(3);
    review.cleanUpFiles();

    ReleaseRow row = review.publicRow();
    assertThat(review.release().step().state()).isEqualTo(StepStatus.State.MET);
    assertThat(review.download(row.files().get(0))).isEqualTo("Child A was seven.");
    assertThat(row.toString())
        .contains("Ruth Vale", "Review report")
        .doesNotContain("Nia", review.reference);
    assertThat(review.release().earliestRemoval()).contains(LocalDate.of(2027, 6, 8));
  }

  @Test
  void the_second_person_to_publish_a_draft_is_told_that_it_is_published() {
    review.published();
    long draft = review.release().status().live().orElseThrow().content().number();
    var again = new PublicationCommand.PublishRelease(REVIEW, STEP, draft, true, "", Map.of());

    assertThat(refusal(review.execute("sam", again))).contains("This has already been published.");
  }

  @Test
  void a_matter_such_as_an_annual_report_is_published_in_the_same_way() throws IOException {
    PublishingCase report = PublishingCase.matter(installation);
    report.published();

    assertThat(report.reference).startsWith("ANNUAL-");
    assertThat(report.download(report.publicRow().files().get(0))).isEqualTo("Child A was seven.");
  }

  @Test
  void the_checklist_says_what_is_missing_and_the_waiting_period_is_enforced() {
    assertThat(missing()).contains("Review report signed off");
    review.confirmed("Child A", review.signedOff("Child A", "whole"));

    assertThat(missing()).containsExactly("Waiting period");
    assertThat(refusal(review.publish(false, "https://www.example.org/a"))).contains("too early");
    assertThat(review.release().status().editions()).isEmpty();
    review.waitDays(7);
    assertThat(missing()).isEmpty();
  }

  @Test
  void publishing_before_the_family_has_seen_the_report_takes_a_reason() {
    done(
        review.record(
            "mo",
            new FamilyCommand.AddRelative(Map.of("name", new Value.Text("Odette Alder"))),
            CommandOptions.now()));
    review.confirmed("Child A", review.signedOff("Child A", "whole"));
    review.waitDays(7);
    String address = "https://www.example.org/a";

    assertThat(refusal(review.publish(false, address)))
        .isEqualTo("“Report shown to the family” has not been recorded for every family member.");
    done(
        review.publications.execute(
            review.user("mo"),
            review.reference,
            new PublicationCommand.PublishRelease(
                REVIEW, STEP, review.draft(), false, address, Map.of()),
            new CommandOptions(
                EntryBasis.ACT,
                Optional.empty(),
                Optional.of("She has asked us not to contact her."),
                Optional.empty(),
                Optional.empty())));
  }

  @Test
  void publishing_during_a_delay_takes_a_reason() {
    LocalDate since = LocalDate.of(2026, 6, 1);
    review.confirmed("Child A", review.signedOff("Child A", "whole"));
    done(
        review.record(
            "mo",
            new DelayCommand.StartDelay(
                REVIEW, DelayKind.CRIMINAL_PROCEEDINGS, since, since.plusMonths(3), "A trial."),
            CommandOptions.now()));
    review.waitDays(7);
    done(review.publicPage.turn(review.user("mo"), true));
    var publish =
        new PublicationCommand.PublishRelease(REVIEW, STEP, review.draft(), true, "", Map.of());
    var withReason =
        new CommandOptions(
            EntryBasis.ACT,
            Optional.empty(),
            Optional.of("The police agree."),
            Optional.empty(),
            Optional.empty());

    assertThat(missing()).containsExactly("End the delay");
    assertThat(refusal(review.publish(true, ""))).contains("criminal proceedings");
    done(review.publications.execute(review.user("mo"), review.reference, publish, withReason));

    assertThat(departures())
        .as("the rule of the publication says nothing about a delay")
        .singleElement()
        .satisfies(line -> assertThat(line.title()).isEqualTo("A rule was set aside"))
        .satisfies(
            line -> assertThat(line.note()).isEqualTo("A check before publication was not met."));
  }

  private List<ExceptionLine> departures() {
    return review
        .casework
        .cases()
        .queries()
        .find(
            review.user("mo"),
            request ->
                request
                    .open(review.reference)
                    .map(
                        opened ->
                            CaseExceptions.of(
                                opened.caseFile(),
                                opened.assessment(),
                                REVIEW,
                                request.framework())))
        .orElseThrow()
        .lines()
        .stream()
        .filter(line -> line.kind() == ExceptionItem.Kind.DEPARTURE)
        .toList();
  }

  @Test
  void a_living_adult_is_not_overlooked_when_their_review_is_published() {
    review.confirmed("Adult A", review.signedOff("Adult A", "whole"));
    done(
        review.record(
            "mo",
            new ReviewCommand.RecordFacts(
                Map.of("born", new Value.Moment(new OnDate(LocalDate.of(1950, 1, 9))))),
            CommandOptions.now()));
    review.waitDays(7);

    assertThat(missing()).containsExactly("Contact the subject, or say why you will not");
    assertThat(refusal(review.publish(false, "https://www.example.org/a")))
        .contains("living subject");
    done(
        review.record(
            "mo",
            new ContactCommand.RecordContact(
                REVIEW, "family-shown", "subject", "done", Optional.empty()),
            CommandOptions.now()));
    done(review.publish(false, "https://www.example.org/a"));
  }

  @Test
  void a_version_signed_off_after_the_notice_is_published_only_with_a_reason() {
    review.attachReport("Version one");
    done(review.record("mo", PublishingCase.step("write", Map.of()), CommandOptions.now()));
    review.signOff("whole");
    long second = review.attachReport("Version two");
    done(review.record("mo", PublishingCase.step("notice", Map.of()), CommandOptions.now()));
    review.waitDays(7);
    assertThat(missing()).isEmpty();

    review.signOff("whole");
    review.confirmed("Child A", second);
    done(review.publicPage.turn(review.user("mo"), true));
    assertThat(missing()).containsExactly("Send version 2, and record that you have sent it");
    assertThat(refusal(review.publish(true, ""))).contains("has changed since “Ministry told”");

    var publish =
        new PublicationCommand.PublishRelease(REVIEW, STEP, review.draft(), true, "", Map.of());
    var withReason =
        new CommandOptions(
            EntryBasis.ACT,
            Optional.empty(),
            Optional.of("Only a spelling changed."),
            Optional.empty(),
            Optional.empty());
    done(review.publications.execute(review.user("mo"), review.reference, publish, withReason));
  }

  @Test
  void a_version_that_was_sent_again_is_published_with_no_reason_and_no_second_wait() {
    review.signedOff("Version one", "whole");
    review.waitDays(7);
    long second = review.attachReport("Version two");
    review.signOff("whole");
    review.confirmed("Child A", second);
    done(review.publicPage.turn(review.user("mo"), true));

    done(review.record("mo", PublishingCase.step("notice", Map.of()), CommandOptions.now()));

    assertThat(missing()).isEmpty();
    done(review.publish(true, ""));
  }

  @Test
  void a_version_signed_off_before_the_notice_is_not_held() {
    review.attachReport("Version one");
    review.signedOff("Version two", "whole");
    review.waitDays(7);
    assertThat(missing()).isEmpty();
  }

  private List<String> missing() {
    return review.release().checklist().stream()
        .filter(item -> item.state() == PublicationChecklist.State.MISSING)
        .map(PublicationChecklist.Item::name)
        .toList();
  }

  @Test
  void a_report_that_quotes_a_restricted_answer_is_not_released() {
    PublishingCase restricted =
        PublishingCase.withRestricted(installation, "A neighbour is our source.");
    done(
        restricted.prepare(
            "Child A", restricted.signedOff("We were told: a neighbour is our source.", "whole")));

    assertThat(refusal(restricted.submit("sam", ""))).contains("an agency has restricted");
  }

  @Test
  void only_the_signed_off_version_can_be_released() {
    long signed = review.signedOff("Version one", "whole");
    long later = review.attachReport("Version two");
    long loose =
        review.attach(
            STEP, Optional.empty(), "Other.txt", "Version three".getBytes(StandardCharsets.UTF_8));

    assertThat(refusal(review.prepare("Child A", later))).contains("not a signed-off version");
    assertThat(refusal(review.prepare("Child A", loose))).contains("must be included");
    assertThat(refusal(review.prepare("Child A")))
        .contains("Version 1 of “Review report” is the signed-off one");
    review.confirmed("Child A", signed);
    review.signOff("whole");
    assertThat(refusal(review.publish(false, "https://www.example.org/a"))).contains("Version 2");
  }

  @Test
  void a_decision_for_a_summary_keeps_the_report_and_any_copy_of_it_back() {
    long report = review.signedOff("The whole report", "summary");
    long copy =
        review.attach(
            STEP,
            Optional.empty(),
            "Copy.txt",
            "The whole report".getBytes(StandardCharsets.UTF_8));
    long summary =
        review.attach(
            STEP, Optional.empty(), "Summary.txt", "A summary".getBytes(StandardCharsets.UTF_8));

    assertThat(refusal(review.prepare("Child A", report)))
        .contains("not to publish the whole document");
    assertThat(refusal(review.prepare("Child A", copy)))
        .contains("not to publish the whole document");
    done(review.prepare("Child A", summary));
  }

  private long attachText(String text) {
    return review.attach(
        STEP, Optional.empty(), text + ".txt", text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void a_pdf_copy_is_published_as_the_report_beside_labelled_files() throws Exception {
    review.signedOff("This paper is invented, and says nothing about anyone.", "whole");
    long copy = review.attachPdf();
    long summary = attachText("Three lessons");
    long statement = attachText("We are sorry");
    long other = attachText("A briefing");
    var kinds =
        Map.of(
            copy,
            PublishedFileKind.COPY,
            summary,
            PublishedFileKind.SUMMARY,
            statement,
            PublishedFileKind.STATEMENT);

    done(review.prepare("Child A", kinds, copy, summary, statement, other));
    done(review.submit("sam", ""));
    review.waitDays(7);
    done(review.publicPage.turn(review.user("mo"), true));
    assertThat(refusal(review.publish(true, ""))).contains("A second person");
    done(review.confirm("sam"));
    done(review.publish(true, ""));

    assertThat(review.publicRow().files())
        .extracting(ReleaseRow.PublicFile::label)
        .containsExactly("Review report", "Summary", "Statement", "Document");
    ReleaseView release = review.release();
    var files =
        ReleasableFiles.of(
            release.review(), STEP, release.rules(), review.view("mo").caseView().history());
    assertThat(files.withholds(release.status().live().orElseThrow().content().event())).isFalse();
  }

  @Test
  void a_copy_must_be_a_pdf_of_the_version_that_is_signed_off_and_not_withheld() {
    review.signedOff("Version one", "whole");
    review.attachReport("Version two");
    long text = attachText("Not a PDF");
    long copy = review.attachPdf();
    var asCopy = Map.of(copy, PublishedFileKind.COPY);

    assertThat(refusal(review.prepare("Child A", Map.of(text, PublishedFileKind.COPY), text)))
        .contains("must be a PDF");
    done(review.prepare("Child A", asCopy, copy));
    review.signOff("whole");
    assertThat(refusal(review.submit("sam", ""))).contains("made from another version");
    review.attachReport("Version three");
    review.signOff("summary");
    assertThat(refusal(review.prepare("Child A", asCopy, copy)))
        .contains("A copy of “Review report” cannot be published");
  }

  private Optional<List<String>> namesFound(String person) {
    DocumentService documents = review.casework.documents();
    DocumentsView all = documents.view(review.user(person), review.reference).orElseThrow();
    return documents.namesFound(all, all.find(REVIEW, "report").orElseThrow());
  }

  private Outcome<CaseView> decide(
      String option, Map<String, Value> answers, CommandOptions options) {
    return review.record(
        "dee", new DecisionCommand.Decide(REVIEW, "sign", option, answers), options);
  }

  @Test
  void each_draft_is_checked_and_only_signing_off_its_matches_needs_a_reason() {
    CommandOptions now = CommandOptions.now();
    review.attachReport("Mrs Alder was not told.");
    done(review.record("mo", PublishingCase.step("write", Map.of()), now));

    assertThat(namesFound("mo")).contains(List.of("Alder"));
    assertThat(refusal(decide("whole", Map.of(), now))).contains("“Alder”");
    done(decide("amend", Map.of("changes", new Value.Text("Remove the surname.")), now));
    review.attachReport("Her mother was not told.");
    done(review.record("mo", PublishingCase.step("write", Map.of()), now));
    assertThat(namesFound("mo")).contains(List.of());
    done(decide("whole", Map.of(), now));
  }

  @Test
  void a_draft_shows_a_reader_no_match_with_a_case_that_they_cannot_read() {
    review.refer(
        review.user("mo"),
        new ReferralCommand.Refer(
            "appraisal",
            "council",
            Map.of(
                "child-name",
                new Value.Text("Tomos Penrice"),
                "born",
                new Value.Moment(new OnDate(LocalDate.of(2015, 2, 3)))),
            Map.of()));
    review.attachReport("Tomos Penrice knew Mrs Alder.");
    done(review.record("mo", PublishingCase.step("write", Map.of()), CommandOptions.now()));

    assertThat(namesFound("mo")).contains(List.of("Tomos Penrice", "Alder"));
    assertThat(namesFound("dee")).contains(List.of("Alder"));
  }

  @Test
  void even_a_past_sign_off_of_matches_needs_a_reason() {
    review.attachReport("Mrs Alder was not told.");
    done(review.record("mo", PublishingCase.step("write", Map.of()), CommandOptions.now()));
    CommandOptions past = CommandOptions.now().reportedAt(new AtInstant(review.casework.now()));

    assertThat(refusal(decide("whole", Map.of(), past))).contains("“Alder”");
  }

  @Test
  void a_match_in_the_title_or_a_file_needs_a_reason() {
    done(review.prepare("Nia", review.signedOff("Born 10/06/19, she went to Millbrook.", "whole")));

    assertThat(
            review.release().search().orElseThrow().parts().stream()
                .flatMap(part -> part.matches().stream()))
        .extracting(IdentifierMatch::found, IdentifierMatch::location)
        .containsExactly(
            tuple("Nia", TextLocation.TITLE),
            tuple("10/06/19", TextLocation.BODY),
            tuple("Millbrook", TextLocation.BODY));
    assertThat(refusal(review.submit("sam", " "))).contains("enter why they can be published");
    done(review.submit("sam", "Her family asked for it."));
  }

  @Test
  void a_name_that_reaches_the_case_after_confirmation_stops_publication() {
    review.confirmed("Child A", review.signedOff("Her aunt Odette helped.", "whole"));
    review.waitDays(7);
    done(
        review.record(
            "mo",
            new ReviewCommand.RecordFacts(Map.of("child-name", new Value.Text("Odette Alder"))),
            CommandOptions.now()));

    assertThat(refusal(review.publish(false, "https://www.example.org/a")))
        .contains("now finds more");
  }

  @Test
  void a_nickname_can_be_added_to_the_search_which_lists_what_it_looked_for() {
    long report = review.signedOff("Her friends called her Neenee.", "whole");
    done(
        review.execute(
            "mo",
            new PublicationCommand.PrepareRelease(
                REVIEW,
                STEP,
                Optional.empty(),
                List.of(report),
                "A",
                "B",
                "Ruth Vale",
                "",
                List.of(),
                "Neenee, Dai Pugh",
                Map.of())));

    ReleaseSearch search = review.release().search().orElseThrow();
    assertThat(search.matches()).isEqualTo(1);
    assertThat(search.searchedFor())
        .flatMap(CaseIdentifiers.Sought::details)
        .contains("Dai Pugh", "Neenee", "Nia Alder", "10 June 2019", "Millbrook Primary School");
  }

  @Test
  void what_cannot_be_searched_must_be_looked_at() throws IOException {
    ByteArrayOutputStream poster = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(4, 4, BufferedImage.TYPE_INT_RGB), "png", poster);
    review.signedOff("The whole report", "summary");
    done(
        review.prepare(
            "Child A", review.attach(STEP, Optional.empty(), "Poster.png", poster.toByteArray())));

    assertThat(review.release().search().orElseThrow().parts().get(1).unchecked())
        .containsExactly("1 picture");
    assertThat(refusal(review.submit("sam", ""))).contains("could not be searched");
  }

  @Test
  void refuses_a_file_awaiting_its_virus_scan_and_a_release_without_the_reviewer() {
    long report = review.signedOff("Child A", "whole");
    assertThat(
            refusal(
                review.execute(
                    "mo",
                    new PublicationCommand.PrepareRelease(
                        REVIEW,
                        STEP,
                        Optional.empty(),
                        List.of(report),
                        "A",
                        "B",
                        "",
                        "",
                        List.of(),
                        "",
                        Map.of()))))
        .contains("name of the reviewer");
    review.markAwaitingScan(report);
    assertThat(refusal(review.prepare("Child A", report))).contains("virus scan");
  }

  @Test
  void a_second_person_confirms_and_any_change_undoes_it() {
    long report = review.signedOff("Child A", "whole");
    review.waitDays(7);
    done(review.prepare("Child A", report));
    assertThat(review.release().checkers())
        .extracting(PersonId::value)
        .containsExactlyInAnyOrder("sam", "dee");
    assertThat(refusal(review.submit("mo", ""))).contains("second person");
    done(review.submit("dee", ""));

    assertThat(review.casework.reviewTasks().reportTasks(review.user("dee")).keySet())
        .extracting(item -> item.task().name())
        .containsExactly("Check and confirm the publication");
    assertThat(refusal(review.confirm("mo"))).contains("Only the person it was sent to");
    assertThat(refusal(review.publish(false, "https://www.example.org/a")))
        .contains("second person must confirm");
    done(review.confirm("dee"));
    done(review.prepare("Child B", report));
    assertThat(refusal(review.publish(false, "https://www.example.org/a")))
        .contains("second person must confirm");
    assertThat(review.publications.view(review.user("kit"), review.reference)).isEmpty();
  }

  @Test
  void without_a_public_page_it_is_published_by_address() {
    review.confirmed("Child A", review.signedOff("Child A", "whole"));
    review.waitDays(7);

    assertThat(refusal(review.publish(true, ""))).contains("turned off");
    assertThat(refusal(review.publish(false, "http://www.example.org/a"))).contains("https://");
    done(review.publish(false, "https://www.example.org/a"));
    assertThat(review.publicPage.site(review.partnership)).isEmpty();
    done(review.publicPage.turn(review.user("mo"), true));
    assertThat(review.publicRow().address()).isEqualTo("https://www.example.org/a");
    assertThat(review.publicRow().files()).isEmpty();
  }

  @Test
  void a_corrected_edition_keeps_the_address_and_destroys_the_old_copy() throws IOException {
    review.published();
    ReleaseRow first = review.publicRow();
    review.waitDays(30);
    long corrected = review.attachReport("Child A was six.");
    review.signOff("whole");
    review.confirmed("Child A", corrected);
    assertThat(review.publicRow()).isEqualTo(first);
    done(review.publish(true, ""));

    ReleaseRow second = review.publicRow();
    assertThat(second)
        .extracting(ReleaseRow::id, ReleaseRow::date, ReleaseRow::edition, ReleaseRow::editionNote)
        .containsExactly(first.id(), first.date(), 2, "A date was wrong.");
    assertThat(review.download(second.files().get(0))).isEqualTo("Child A was six.");
    assertThatIOException().isThrownBy(() -> review.download(first.files().get(0)));
  }

  @Test
  void it_stays_for_a_year() {
    review.published();
    review.waitDays(364);
    assertThat(refusal(review.withdraw(false))).isEqualTo("It must stay public until 8 June 2027.");
    review.waitDays(1);
    done(review.withdraw(false));
  }

  @Test
  void an_urgent_withdrawal_works_at_once_and_is_marked() {
    review.published();
    ReleaseRow.PublicFile file = review.publicRow().files().get(0);
    done(review.withdraw(true));

    assertThat(review.publicRow())
        .extracting(ReleaseRow::withdrawn, ReleaseRow::title, ReleaseRow::summary)
        .containsExactly(true, "", "");
    assertThat(review.publicPage.site(review.partnership).orElseThrow().releases()).isEmpty();
    assertThatIOException().isThrownBy(() -> review.download(file));
    assertThat(review.release().status().withdrawal().orElseThrow().verdict().marks())
        .extracting(EntryFlag::says)
        .containsExactly("Withdrawn urgently. It was to stay public until 8 June 2027.");
  }

  @Test
  void a_review_that_is_not_to_be_published_cannot_be() {
    long report = review.signedOff("Child A", "never");

    assertThat(review.release().isRuledOut()).isTrue();
    assertThat(refusal(review.prepare("Child A", report))).contains("not to be published");
  }

  @Test
  void erasing_the_case_asks_about_its_release_which_can_still_be_withdrawn() throws IOException {
    long report = review.published();
    assertThat(refusal(review.eraseFile(report))).contains("still public");
    review.waitDays(800);
    assertThat(refusal(eraseCase())).contains("still public");
    done(review.execute("mo", new PublicationCommand.KeepRelease(REVIEW, STEP)));
    done(eraseCase());
    review.cleanUpFiles();

    assertThat(review.publicRow().title()).isEqualTo("Child A");
    assertThat(review.download(review.publicRow().files().get(0))).isEqualTo("Child A was seven.");
    done(review.withdraw(true));
    assertThat(review.publicRow().withdrawn()).isTrue();
  }

  private Outcome<?> eraseCase() {
    return review
        .casework
        .retention()
        .execute(
            review.user("mo"),
            new RetainedRecordId.Case(review.reference),
            new RetentionCommand.EraseRecord(),
            CommandOptions.now());
  }

  @Test
  void the_step_cannot_be_ticked_and_an_earlier_tick_is_a_gap_until_it_is_released() {
    long report = review.signedOff("Child A", "whole");
    review.waitDays(7);
    assertThat(refusal(review.record("mo", PublishingCase.step(STEP, UNTIL), CommandOptions.now())))
        .contains("completed by publishing");
    storeWithGap(
        "mo",
        new ProgressEvent.StepDone("review-1", STEP, Optional.empty(), Optional.empty(), UNTIL),
        Gaps.WITHOUT_RELEASE);
    assertThat(gaps()).containsExactly(Gaps.WITHOUT_RELEASE);

    review.confirmed("Child A", report);
    done(review.publish(false, "https://www.example.org/a"));
    assertThat(gaps()).isEmpty();
  }

  private List<String> gaps() {
    CaseView view = review.view("mo").caseView();
    return Gaps.in(view.assessment(), view.history()).stream().map(Gaps.Gap::description).toList();
  }

  @Test
  void only_the_business_unit_has_the_switch_and_a_sandbox_has_no_page() {
    assertThat(refusal(review.publicPage.turn(review.user("dee"), true)))
        .contains("Only the business unit");
    PublishingCase sandbox = new PublishingCase(installation, "-sandbox");
    assertThat(refusal(sandbox.publicPage.turn(sandbox.user("mo"), true)))
        .contains("practice area");
    assertThat(sandbox.publicPage.site(sandbox.partnership)).isEmpty();
  }

  @Test
  void a_release_is_not_found_under_another_partnership() {
    review.published();
    PublishingCase other = new PublishingCase(installation);
    done(other.publicPage.turn(other.user("mo"), true));

    assertThat(
            other
                .publicPage
                .release(other.partnership, review.publicRow().id())
                .orElseThrow()
                .releases())
        .isEmpty();
  }

  @Test
  void a_review_whose_report_is_missing_is_not_counted_as_concluded() {
    storeWithGap(
        "mo",
        new ProgressEvent.StepDone(
            "review-1", "write", Optional.empty(), Optional.empty(), Map.of()),
        "Recorded without “Review report”.");
    storeWithGap(
        "dee",
        new DecisionEvent.DecisionMade(
            REVIEW, "sign", "whole", Map.of(), Optional.empty(), Optional.empty()),
        "Recorded without “Review report”.");

    ReviewStatus status = review.release().review();
    assertThat(status.withoutReport()).containsExactly("sign");
    assertThat(
            review
                .casework
                .cases()
                .queries()
                .read(
                    review.user("mo"),
                    request -> new ReviewSummaryQuery(request).read().includingConflicts())
                .orElseThrow())
        .singleElement()
        .matches(summary -> FullReviews.concluded(summary).isEmpty());

    review.attachReport("Child A was seven.");
    assertThat(review.release().review().withoutReport()).isEmpty();
  }

  private void storeWithGap(String person, JournalEvent event, String gap) {
    EarlierRelease.storeWithGap(review.casework, review.user(person), review.reference, event, gap);
  }
}
