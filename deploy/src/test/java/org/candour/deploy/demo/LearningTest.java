package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.erasure;
import static org.candour.deploy.fixture.Commands.recommend;
import static org.candour.deploy.fixture.Commands.recordFinding;
import static org.candour.deploy.fixture.Commands.withdrawEntry;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.pastFinding;
import static org.candour.deploy.fixture.Values.pastReview;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.Casework;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.assurance.learning.LearningLibrary;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.assurance.learning.SharingService;
import org.candour.application.assurance.learning.SurveyResults;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.messaging.mail.MailKind;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.messaging.mail.SurveyLinkIssuer;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableReader;
import org.candour.domain.form.Field;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests share their partnerships, so each uses its own themes and words. */
@Tag("database")
@DisplayName("Findings, bulletins, learning events and courses")
class LearningTest {
  private static final TenantUser MANAGER = user("dudley", "angela-dunn");
  private static final TenantUser TRAINER = user("dudley", "tessa-crane");
  private static final TenantUser SCHOOL = user("dudley", "peter-lowe");
  private static final TenantUser POLICE = user("dudley", "jo-stanton");
  private static final TenantUser MK_MANAGER = user("mk-together", "grace-adeyemi");
  private static final Map<String, String> REPLY =
      Map.of("knowledge", "a-lot", "practice", "no", "example", "It helped.");

  @AutoClose private static final LearningFixture fixture = new LearningFixture();
  private static final Casework casework = fixture.casework;

  @BeforeAll
  static void start() throws Exception {
    fixture.open(MANAGER, "peter-lowe", "jo-stanton");
    fixture.openWithCases(MK_MANAGER);
  }

  private static Outcome<CaseLearning> execute(
      TenantUser user, String reference, LearningCommand command) {
    return casework.learning().execute(user, reference, command, NOW);
  }

  private static Outcome<SharedLearning> answer(TenantUser user, SharingCommand command) {
    return casework.sharing().execute(user, command, NOW);
  }

  private static CaseLearning.OfReview learning(TenantUser user, String reference) {
    return casework.learning().view(user, reference).orElseThrow().reviews().get(0);
  }

  private static List<LearningItem> search(TenantUser user, String theme, String text) {
    return library(user, theme, text).page().rows().stream()
        .map(EarlierLearning.Match::item)
        .toList();
  }

  private static void onCase(String reference, CaseCommand command) {
    fixture.onCase(MANAGER, reference, command);
  }

  @Test
  void a_new_finding_shows_earlier_ones_with_what_was_done_and_whether_it_worked() {
    fixture.run(
        MK_MANAGER,
        """
        - case of: Edith Varley
        - { do: record-finding, review: review-1, text: Care had not restarted., themes: [self-neglect], addressedBy: [recommendation-1] }
        """);
    PastItem imported =
        pastFinding("p1", "Hoarding was seen as a choice.", List.of("self-neglect"));
    PastReview past =
        pastReview("SAR-7", "adult-rapid-review", LocalDate.of(2023, 1, 9), List.of(), imported);
    fixture.installation.saveHistory(MK_MANAGER.partnership(), List.of(past));
    String third = fixture.caseOf(MK_MANAGER, "Theo Ashworth");

    EarlierLearning earlier =
        fixture
            .onLearning(
                MK_MANAGER,
                third,
                recordFinding(
                    "Nobody rang after they left the hospital to live alone.",
                    false,
                    "self-neglect"))
            .reviews()
            .get(0)
            .entries()
            .get(0)
            .earlier();

    assertThat(earlier.sameTheme()).anyMatch(match -> !match.item().recommendation());
    assertThat(earlier.sameTheme())
        .extracting(match -> match.item().text())
        .containsExactly("Care had not restarted.", imported.text());
    assertThat(earlier.sameTheme().get(0).item().actions())
        .anyMatch(action -> action.effect().isPresent() && !action.progress().isEmpty());
    assertThat(earlier.similarWording().get(0).item().text())
        .startsWith("Ring people who live alone");
    assertThat(earlier.similarWording().get(0).words()).contains("live", "alone", "hospital");
    assertThat(search(user("mk-together", "sunil-mehra"), "self-neglect", ""))
        .as("a member who reads none of them")
        .isEmpty();
    assertThat(search(MANAGER, "", "Hoarding")).as("another partnership").isEmpty();
  }

  @Test
  void a_finding_is_for_its_reviews_readers_until_it_is_shared() {
    String reference = fixture.referChild(MANAGER, "Nia Alder", "");
    fixture.onLearning(
        MANAGER,
        reference,
        recordFinding("Bruising in infants was explained away.", false, "babies", "neglect"));
    LearningItem own = search(MANAGER, "babies", "").get(0);
    assertThat(search(TRAINER, "", "bruise")).isEmpty();
    assertThat(casework.learning().view(TRAINER, reference)).isEmpty();
    assertThat(execute(TRAINER, reference, recordFinding("A thought.", false, "babies")))
        .isInstanceOf(Outcome.NotFound.class);

    fixture.onLearning(
        MANAGER,
        reference,
        new LearningCommand.ClassifyFinding(
            REVIEW, own.id(), own.themes(), true, true, true, List.of(), Optional.empty()));

    assertThat(search(TRAINER, "", "bruise"))
        .extracting(
            LearningItem::text,
            LearningItem::goodPractice,
            LearningItem::repeated,
            LearningItem::source)
        .containsExactly(tuple(own.text(), true, true, Optional.empty()));
    assertThat(library(TRAINER, "", "").counts())
        .filteredOn(count -> count.theme().priority())
        .extracting(count -> count.theme().id(), LearningLibrary.ThemeCount::findings)
        .containsExactlyInAnyOrder(
            tuple("neglect", 1), tuple("exploitation", 0), tuple("preventing-harm", 0));

    long sequence =
        learning(MANAGER, reference).entries().get(0).finding().orElseThrow().sequence();
    onCase(reference, erasure(sequence, LearningEvent.FINDING));
    assertThat(search(TRAINER, "babies", "")).isEmpty();
  }

  @Test
  void a_finding_needs_a_known_theme_and_names_nobody() {
    String reference = fixture.referChild(MANAGER, "Omar Larch", "");
    assertRefused(
        execute(MANAGER, reference, recordFinding("Notes were lost.", false)),
        "at least one theme");
    assertRefused(
        execute(MANAGER, reference, recordFinding("Notes were lost.", false, "weather")),
        "no theme called “weather”");
    assertRefused(
        execute(MANAGER, reference, recordFinding(" ", false, "recording")), "Enter the finding");
    assertRefused(
        execute(MANAGER, reference, recordFinding("Omar’s notes were lost.", false, "recording")),
        "“Omar”");

    fixture.onLearning(MANAGER, reference, recordFinding("Notes were lost.", false, "recording"));
    onCase(
        reference,
        withdrawEntry(
            learning(MANAGER, reference).entries().get(0).finding().orElseThrow().sequence()));
    assertThat(search(MANAGER, "recording", "")).isEmpty();
  }

  @Test
  void agencies_confirm_a_bulletin_without_opening_its_case() throws IOException {
    done(fixture.publicPage.turn(MANAGER, true));
    fixture.emails(MANAGER);
    String reference =
        fixture.run(
            MANAGER,
            """
        - { matter: partnership-bulletin, answers: { title: Working title } }
        - { attach: Own name.pdf, review: review-1, step: bulletin-sent, says: [Ask where the baby sleeps.] }
        - { do: prepare-release, review: review-1, step: bulletin-sent, title: Safer sleep, summary: Ask every time., themes: [babies] }
        - { do: submit-release, review: review-1, step: bulletin-sent, checker: tessa-crane }
        - { by: tessa-crane, do: confirm-release, review: review-1, step: bulletin-sent }
        - { do: publish-release, review: review-1, step: bulletin-sent }
        """);
    SharedLearning seen =
        awaiting(SCHOOL).stream()
            .filter(item -> item.bulletin().isPresent())
            .findFirst()
            .orElseThrow();
    assertThat(seen.reference()).isEmpty();
    assertThat(seen.agencies())
        .extracting(SharedLearning.AgencyStatus::agency)
        .containsExactly("education");
    assertThat(casework.cases().view(SCHOOL, reference)).isEmpty();
    assertThat(
            fixture.publicPage.release(MANAGER.partnership(), seen.id()).orElseThrow().releases())
        .isEmpty();
    assertThat(casework.sharing().view(MK_MANAGER, seen.id())).isEmpty();
    assertThat(fixture.emails(MANAGER))
        .hasSize(2)
        .allSatisfy(
            mail ->
                assertThat(mail.items().toString())
                    .contains("Learning bulletin")
                    .doesNotContain(reference, "Safer sleep"));
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    fixture.files.writeTo(fixture.files.find(SCHOOL, seen.id(), "1").orElseThrow(), file);
    assertThat(file.toString(StandardCharsets.ISO_8859_1)).startsWith("%PDF");

    LocalDate today = fixture.today();
    assertRefused(
        answer(
            SCHOOL, new SharingCommand.ConfirmLearningShared(seen.id(), "housing", today, "All.")),
        "that you can answer for");
    assertRefused(
        answer(
            SCHOOL,
            new SharingCommand.ConfirmLearningShared(
                seen.id(), "education", today.plusDays(1), "All.")),
        "today or in the past");
    assertRefused(
        answer(SCHOOL, new SharingCommand.RemindAgenciesToShare(seen.id())), "whole review");
    done(
        answer(
            SCHOOL,
            new SharingCommand.ConfirmLearningShared(
                seen.id(), "education", today, "All teachers.")));

    SharedLearning whole =
        done(answer(MANAGER, new SharingCommand.RemindAgenciesToShare(seen.id())));
    assertThat(whole.agencies())
        .hasSize(whole.caller().framework().agencies().size() - 1)
        .noneMatch(agency -> agency.agency().equals("other-areas"))
        .filteredOn(agency -> !agency.awaited())
        .extracting(SharedLearning.AgencyStatus::agency)
        .containsExactly("education");
    assertThat(fixture.emails(MANAGER))
        .extracting(RenderedMail::address)
        .containsExactly("jo-stanton@example.org");
    assertThat(awaiting(SCHOOL)).noneMatch(item -> item.id().equals(seen.id()));
    assertThat(casework.sharing().view(POLICE, seen.id()).orElseThrow().agencies().toString())
        .doesNotContain("All teachers");

    done(
        fixture.publications.execute(
            MANAGER,
            reference,
            new PublicationCommand.WithdrawRelease(
                REVIEW, "bulletin-sent", false, "It is out of date."),
            NOW));
    assertThat(fixture.files.find(SCHOOL, seen.id(), "1")).isEmpty();
    assertThat(awaiting(POLICE)).noneMatch(item -> item.id().equals(seen.id()));
    assertThat(
            fixture.publicPage.release(MANAGER.partnership(), seen.id()).orElseThrow().releases())
        .isEmpty();
  }

  @Test
  void the_review_group_sends_the_bulletin_of_a_concluded_review() {
    String reference = fixture.caseOf(MK_MANAGER, "Maureen Oakes");
    fixture.run(
        user("mk-together", "susan-bright"),
        """
        - { by: grace-adeyemi, case of: Maureen Oakes }
        - { do: prepare-release, review: review-1, step: learning-bulletin, title: When care ends, summary: Visit within a week. }
        - { do: submit-release, review: review-1, step: learning-bulletin, checker: grace-adeyemi }
        - { by: grace-adeyemi, do: confirm-release, review: review-1, step: learning-bulletin }
        - { do: publish-release, review: review-1, step: learning-bulletin }
        """);
    assertThat(
            learning(MK_MANAGER, reference)
                .review()
                .step("learning-bulletin")
                .orElseThrow()
                .isDone())
        .isTrue();
    assertThat(awaiting(user("mk-together", "nina-calloway")))
        .extracting(SharedLearning::title)
        .containsExactly("When care ends");
    String organisation =
        casework
            .organisations()
            .view(MK_MANAGER)
            .orElseThrow()
            .organisations()
            .get(0)
            .displayName();
    assertThat(recipients(MK_MANAGER, reference)).contains(organisation);
    TenantUser susan = user("mk-together", "susan-bright");
    assertThat(recipients(susan, reference)).isNotEmpty().doesNotContain(organisation);
    CaseView view = fixture.view(susan, reference);
    assertThat(view.history())
        .filteredOn(entry -> entry.event() instanceof LearningEvent.BulletinSent)
        .flatMap(entry -> view.formatter().of(entry).sentences())
        .singleElement()
        .asString()
        .endsWith("; the organisations in the directory.")
        .doesNotContain(organisation);
    assertThat(fixture.publicPage.site(MK_MANAGER.partnership()).orElseThrow().releases())
        .noneMatch(release -> release.title().equals("When care ends"))
        .extracting(ReleaseRow::themes)
        .containsOnlyOnce(List.of("self-neglect", "coordination"));
  }

  private List<String> recipients(TenantUser reader, String reference) {
    return learning(reader, reference).shared().stream()
        .filter(item -> item.bulletin().isPresent())
        .flatMap(item -> item.agencies().stream())
        .map(SharedLearning.AgencyStatus::name)
        .toList();
  }

  @Test
  void agencies_name_attendees_and_an_absent_one_is_told() {
    String reference = fixture.demoCase(MANAGER, "Kenneth Bolam");
    fixture.run(
        MANAGER,
        """
        - case of: Kenneth Bolam
        - { do: arrange-learning-event, review: review-1, title: Refusing help, venue: Room 2, startsAt: T+1 10:00, agencies: [education, west-midlands-police] }
        """);
    String id = learning(MANAGER, reference).shared().get(0).id();
    assertThat(fixture.emails(MANAGER))
        .filteredOn(mail -> mail.person().equals(SCHOOL.person()))
        .singleElement()
        .extracting(RenderedMail::subject)
        .asString()
        .startsWith("Invitation: learning event");
    assertThat(casework.sharing().view(TRAINER, id).filter(item -> item.reference().isEmpty()))
        .as("an agency that is not invited")
        .isEmpty();

    done(
        answer(
            SCHOOL,
            new SharingCommand.NameAttendee(
                id, "education", "Pat Lee", AttendeeRole.LEAD_PRACTITIONER)));
    LearningCommand attendance =
        new LearningCommand.RecordLearningAttendance(REVIEW, id, List.of("west-midlands-police"));
    assertRefused(execute(MANAGER, reference, attendance), "before the event");
    fixture.advance(Duration.ofDays(5));
    fixture.onLearning(MANAGER, reference, attendance);

    assertThat(casework.sharing().view(SCHOOL, id).orElseThrow().agencies())
        .extracting(
            SharedLearning.AgencyStatus::absent, agency -> agency.attendee().orElseThrow().role())
        .containsExactly(tuple(true, AttendeeRole.LEAD_PRACTITIONER));
    assertThat(fixture.emails(MANAGER))
        .extracting(
            mail -> mail.person().value() + ": " + mail.subject().replaceFirst("(:| of) .*", ""))
        .contains(
            "peter-lowe: Your agency was not represented",
            "jo-stanton: Share the learning from the event");
    assertThat(
            done(answer(
                    POLICE,
                    new SharingCommand.ConfirmLearningShared(
                        id, "west-midlands-police", fixture.today(), "All sergeants.")))
                .agencies())
        .filteredOn(agency -> !agency.awaited())
        .hasSize(1);
    assertRefused(
        execute(MANAGER, reference, new LearningCommand.CancelLearningMeeting(REVIEW, id)),
        "held or cancelled");
  }

  @ParameterizedTest
  @CsvSource({
    "mk-together, grace-adeyemi, tom-ferris",
    "stockport, fiona-grant, alan-dixon",
    "kent, diane-whitlock, colm-rafferty"
  })
  void every_partnership_can_record_good_practice_teach_it_and_send_a_bulletin(
      String partnership, String person, String checker) throws Exception {
    TenantUser manager = user(partnership, person);
    if (!manager.equals(MK_MANAGER)) {
      fixture.open(manager);
    }
    String course =
        fixture.run(
            manager,
            """
        - { matter: multi-agency-course, answers: { title: Speaking up, course-held-on: P1D } }
        - { do: record-finding, review: review-1, text: A nurse challenged the plan., themes: [escalation], goodPractice: true, repeated: true }
        - { do: link-findings, review: review-1, theme: escalation }
        - { do: add-participants, review: review-1, list: a@example.org }
        - { do: send-survey, review: review-1, audience: participants }
        """);
    assertThat(learning(manager, course).course().orElseThrow().findings())
        .singleElement()
        .matches(item -> item.goodPractice() && item.repeated());
    assertThat(search(manager, "escalation", "")).hasSize(1);

    String bulletin =
        fixture.run(
            manager,
            """
        - { matter: partnership-bulletin, answers: { title: Speaking up } }
        - { do: prepare-release, review: review-1, step: bulletin-sent, title: Speaking up, summary: Challenge the plan. }
        """);
    ReleaseView release =
        fixture.publications.view(manager, bulletin).orElseThrow().releases().get(0);
    assertThat(release.rules().toEveryAgency()).isTrue();
    assertThat(release.checkers()).as("who can confirm it").contains(new PersonId(checker));
  }

  @Test
  void recording_attendance_completes_the_step_on_the_day_of_the_event() {
    String reference =
        fixture.run(
            MANAGER,
            """
        - refer: case-file-audit
          agency: dudley-council
          facts: { child-name: Una Birch }
          answers: { audit-of: child, scope: Neglect, timescale: A year, deadline: T+40 }
          basis: report
          happened: T-9
        - { do: do-step, review: review-1, step: tool-sent, answers: { audit-questions: [{ question: "What went well?" }] }, basis: report, happened: T-8 }
        - { do: arrange-learning-event, review: review-1, title: Audit findings, venue: Room 1, startsAt: T-2, agencies: [housing] }
        - { do: record-event-attendance, review: review-1, attended: [housing] }
        """);
    CaseLearning.OfReview audit = learning(MANAGER, reference);
    assertThat(audit.review().step("learning-event").orElseThrow().met().orElseThrow().day())
        .isEqualTo(audit.shared().get(0).day());
  }

  private static String course(int people, String heldOn) {
    String reference =
        fixture.run(
            TRAINER,
            "- { matter: multi-agency-course, answers: { title: Safer sleep, course-completed-on: %s } }"
                .formatted(heldOn));
    fixture.onLearning(
        TRAINER,
        reference,
        new LearningCommand.AddParticipants(
            REVIEW,
            "Name\tEmail\tManager\n"
                + IntStream.range(0, people)
                    .mapToObj(
                        i ->
                            "Person %1$d\tp%1$d@example.org\tm%2$d@example.org\n"
                                .formatted(i, i % 2))
                    .collect(Collectors.joining())
                + "P0@Example.org"));
    return reference;
  }

  private static SurveyResults survey(String reference, int index) {
    return learning(TRAINER, reference).course().orElseThrow().surveys().get(index);
  }

  private static SurveyService.Status reply(String path, Map<String, String> answers) {
    return casework
        .surveys()
        .reply("dudley", path.substring(path.lastIndexOf('/') + 1), answers)
        .status();
  }

  private static List<RenderedMail> surveyEmails() {
    return fixture.emails(MANAGER).stream()
        .filter(mail -> mail.items().get(0).kind() == MailKind.SURVEY)
        .toList();
  }

  @Test
  void fourteen_replies_from_twenty_are_70_per_cent_and_the_other_six_are_reminded() {
    String reference = course(20, "P3M2D");
    LearningCommand send =
        new LearningCommand.SendSurvey(REVIEW, SurveyAudience.PARTICIPANTS, false);
    assertThat(fixture.onLearning(TRAINER, reference, send).links()).isEmpty();
    List<RenderedMail> sent = surveyEmails();
    assertThat(sent)
        .hasSize(20)
        .allSatisfy(
            mail -> assertThat(mail.name() + mail.items()).doesNotContain("Person", "Safer sleep"));
    List<String> paths = sent.stream().map(mail -> mail.joinPath().orElseThrow()).toList();

    paths
        .subList(0, 4)
        .forEach(path -> assertThat(reply(path, REPLY)).isEqualTo(SurveyService.Status.RECEIVED));
    assertThat(survey(reference, 0).withheld()).isTrue();
    assertThat(survey(reference, 0).questions())
        .allMatch(result -> result.totals().isEmpty() && result.comments().isEmpty());
    assertThat(reply(paths.get(0), REPLY)).isEqualTo(SurveyService.Status.USED);
    assertThat(reply(paths.get(4), Map.of("knowledge", "perhaps")))
        .isEqualTo(SurveyService.Status.OPEN);
    paths.subList(4, 14).forEach(path -> reply(path, REPLY));

    SurveyResults results = survey(reference, 0);
    assertThat(results.percent()).isEqualTo(70);
    assertThat(results.step().isDone()).isTrue();
    assertThat(results.questions().get(0).totals())
        .extracting(SurveyResults.Total::count)
        .containsExactly(14, 0, 0, 0);
    fixture.onLearning(TRAINER, reference, send);
    List<RenderedMail> reminders = surveyEmails();
    assertThat(reminders)
        .extracting(RenderedMail::address)
        .containsExactlyInAnyOrderElementsOf(
            sent.subList(14, 20).stream().map(RenderedMail::address).toList());

    RenderedMail again =
        reminders.stream()
            .filter(mail -> mail.address().equals(sent.get(14).address()))
            .findFirst()
            .orElseThrow();
    assertThat(reply(again.joinPath().orElseThrow(), REPLY))
        .isEqualTo(SurveyService.Status.RECEIVED);
    assertThat(reply(paths.get(14), REPLY))
        .as("their earlier link")
        .isEqualTo(SurveyService.Status.USED);

    LearningCommand remove =
        new LearningCommand.RemoveSurveyComment(
            REVIEW, SurveyAudience.PARTICIPANTS, results.questions().get(2).comments().get(0).id());
    assertRefused(execute(TRAINER, reference, remove), "business unit");
    fixture.onLearning(MANAGER, reference, remove);
    assertThat(survey(reference, 0).questions().get(2).comments()).hasSize(14);
  }

  /** Runs the job twice, and returns the survey emails to this domain. */
  private static List<RenderedMail> sentUnasked(TenantUser anyone, String domain) {
    casework.learning().sendDueSurveys(anyone.partnership());
    casework.learning().sendDueSurveys(anyone.partnership());
    return fixture.emails(anyone).stream().filter(mail -> mail.address().endsWith(domain)).toList();
  }

  private static void setTrainersEmail(Optional<String> email) {
    fixture.onPeople(MANAGER, new PersonCommand.NamePerson(TRAINER.person(), "Tessa Crane", email));
  }

  private static void addSixParticipants(TenantUser user, String reference, String domain) {
    String list =
        IntStream.range(0, 6)
            .mapToObj(i -> "Person %d, p%d@%s, boss@%s\n".formatted(i, i, domain, domain))
            .collect(Collectors.joining());
    fixture.onLearning(user, reference, new LearningCommand.AddParticipants(REVIEW, list));
  }

  @Test
  void participants_are_imported_from_a_file_once() throws Exception {
    String reference = courseHeldOn(fixture.today());
    TableFile file =
        TableReader.read(
            "Email (manager),Name,Email\nboss@x.org,\"Lee, Ann\",ann@x.org\n,,bo@x.org\n,Cy,cy@"
                .getBytes(StandardCharsets.UTF_8));
    for (boolean first : List.of(true, false)) {
      TableImport importer =
          casework
              .learning()
              .participantImporter(
                  casework.learning().view(TRAINER, reference).orElseThrow(), REVIEW)
              .orElseThrow();
      assertThat(done(importer.confirm(file, ImportChoices.NONE)).saved()).isEqualTo(first);
    }
    assertThat(learning(TRAINER, reference).course().orElseThrow().participants())
        .extracting(
            person -> String.join("|", person.name(), person.email(), person.managerEmail()))
        .containsExactly("Lee, Ann|ann@x.org|boss@x.org", "|bo@x.org|");
  }

  @Test
  void a_survey_and_one_reminder_go_out_unasked_and_its_owner_gets_the_results() throws Exception {
    String domain = "unasked.example.org";
    LocalDate held = fixture.today().minusMonths(2);
    String reference = courseHeldOn(held);
    addSixParticipants(TRAINER, reference, domain);
    fixture.advance(
        Duration.ofDays(ChronoUnit.DAYS.between(fixture.today(), held.plusMonths(3)) - 1));
    assertThat(sentUnasked(MANAGER, domain)).isEmpty();

    fixture.advance(Duration.ofDays(1));
    List<RenderedMail> sent = sentUnasked(MANAGER, domain);
    assertThat(sent).hasSize(6);
    assertThat(survey(reference, 0).step().isDone()).isTrue();
    sent.subList(0, 4).forEach(mail -> reply(mail.joinPath().orElseThrow(), REPLY));
    assertThat(fixture.exportSummary(TRAINER, reference))
        .contains("Replies: 4")
        .doesNotContain("It helped.");
    setTrainersEmail(Optional.of("tessa-crane@example.org"));
    reply(sent.get(4).joinPath().orElseThrow(), REPLY);
    List<RenderedMail> afterFifthReply = fixture.emails(MANAGER);
    setTrainersEmail(Optional.empty());
    assertThat(fixture.exportSummary(TRAINER, reference)).contains("Yes, a lot: 5", "It helped.");
    assertThat(afterFifthReply)
        .filteredOn(mail -> mail.address().equals("tessa-crane@example.org"))
        .anyMatch(
            mail -> mail.items().toString().contains("results of the survey of participants"));

    fixture.advance(Duration.ofDays(1));
    assertThat(sentUnasked(MANAGER, domain))
        .extracting(RenderedMail::address)
        .containsExactly("boss@" + domain);
    fixture.advance(Duration.ofDays(13));
    assertThat(sentUnasked(MANAGER, domain))
        .extracting(RenderedMail::address)
        .containsExactly(sent.get(5).address());
    fixture.advance(Duration.ofDays(14));
    assertThat(sentUnasked(MANAGER, domain))
        .extracting(RenderedMail::address)
        .containsExactly("boss@" + domain);
    assertThat(sentUnasked(MANAGER, domain)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"', survey-on: T+0', 6", "'', 0"})
  void an_organiser_chooses_the_day_if_the_policy_sets_none(String date, int emails) {
    String domain = "chosen" + emails + ".example.org";
    String reference =
        fixture.run(
            MK_MANAGER,
            "- { matter: multi-agency-course, answers: { title: Neglect, course-held-on: P3M%s } }"
                .formatted(date.replace("T+0", "'" + fixture.today() + "'")));
    addSixParticipants(MK_MANAGER, reference, domain);

    assertThat(sentUnasked(MK_MANAGER, domain)).hasSize(emails);
  }

  @Test
  void an_upgrade_finds_earlier_recommendations_that_have_no_action() throws Exception {
    String reference = fixture.referChild(MANAGER, "Noor Hazel", "");
    onCase(reference, recommend("Book interpreters early."));
    fixture.forgetProjections(reference);
    assertThat(search(MANAGER, "", "interpreters")).isEmpty();

    casework.backfills().backfillCaseProjections(MANAGER.partnership());

    assertThat(search(MANAGER, "", "interpreters")).hasSize(1);
  }

  @Test
  void the_business_unit_sends_the_surveys_for_their_owner_but_only_in_order() {
    String reference = course(3, "P3M2D");
    LearningCommand managers =
        new LearningCommand.SendSurvey(REVIEW, SurveyAudience.MANAGERS, true);
    LearningCommand participants =
        new LearningCommand.SendSurvey(REVIEW, SurveyAudience.PARTICIPANTS, true);

    assertRefused(execute(MANAGER, reference, managers), "Survey of participants");
    assertThat(fixture.onLearning(MANAGER, reference, participants).links()).hasSize(3);
    assertThat(fixture.onLearning(MANAGER, reference, managers).links()).isNotEmpty();
  }

  @Test
  void managers_get_their_own_questions_after_the_participants() {
    String reference = course(3, "P2M26D");
    LearningCommand managers =
        new LearningCommand.SendSurvey(REVIEW, SurveyAudience.MANAGERS, true);
    assertRefused(execute(TRAINER, reference, managers), "Survey of participants");
    LearningCommand participants =
        new LearningCommand.SendSurvey(REVIEW, SurveyAudience.PARTICIPANTS, true);
    assertRefused(execute(TRAINER, reference, participants), "too early");
    assertRefused(execute(MANAGER, reference, participants), "too early");
    fixture.advance(Duration.ofDays(7));
    fixture.onLearning(TRAINER, reference, participants);

    List<SurveyLinkIssuer.Issued> links = fixture.onLearning(TRAINER, reference, managers).links();
    assertThat(links)
        .extracting(SurveyLinkIssuer.Issued::address)
        .containsExactly("m0@example.org", "m1@example.org");
    String secret = links.get(1).secret().value();
    assertThat(casework.surveys().open("dudley", secret).questions())
        .extracting(Field::id)
        .contains("team-practice");
    assertThat(casework.surveys().open("mk-together", secret).status())
        .isEqualTo(SurveyService.Status.CLOSED);
    assertThat(casework.surveys().open("Not one", "short").status())
        .isEqualTo(SurveyService.Status.CLOSED);

    long sequence =
        learning(TRAINER, reference).course().orElseThrow().participants().get(1).place();
    onCase(reference, withdrawEntry(sequence));
    assertThat(casework.surveys().open("dudley", secret).status())
        .as("once their participant is removed")
        .isEqualTo(SurveyService.Status.CLOSED);
    fixture.advance(Duration.ofDays(61));
    assertThat(reply(links.get(0).path(), REPLY)).isEqualTo(SurveyService.Status.CLOSED);
  }

  @Test
  void a_course_links_only_findings_that_its_organiser_can_see() {
    String source = fixture.referChild(MANAGER, "Ivy Rowan", "");
    fixture.onLearning(
        MANAGER, source, recordFinding("Supervision was irregular.", true, "supervision"));
    fixture.onLearning(MANAGER, source, recordFinding("Caseloads were high.", false, "workload"));
    String shared = search(MANAGER, "supervision", "").get(0).id();
    String hidden = search(MANAGER, "workload", "").get(0).id();
    String reference = course(1, "P1M");

    assertRefused(
        execute(TRAINER, reference, new LearningCommand.LinkFindings(REVIEW, List.of(hidden))),
        "findings that you can see");
    fixture.onLearning(
        MANAGER, reference, new LearningCommand.LinkFindings(REVIEW, List.of(hidden)));
    CaseLearning.CourseView course =
        fixture
            .onLearning(
                TRAINER, reference, new LearningCommand.LinkFindings(REVIEW, List.of(shared)))
            .reviews()
            .get(0)
            .course()
            .orElseThrow();

    assertThat(course.findings()).extracting(LearningItem::id).containsExactly(shared);
    assertThat(course.otherFindings()).isEqualTo(1);
    assertRefused(
        execute(MANAGER, source, new LearningCommand.AddParticipants(REVIEW, "a@example.org")),
        "not a course");
  }

  private static LearningLibrary library(TenantUser user, String theme, String text) {
    var filter = new LearningLibrary.Filter(theme, Optional.empty(), text);
    return casework.learning().library(user, filter, 1).orElseThrow();
  }

  private static String courseHeldOn(LocalDate day) {
    var answers = Map.of("title", words("Neglect"), "course-completed-on", date(day));
    return fixture.openMatter(TRAINER, "multi-agency-course", answers);
  }

  private List<SharedLearning> awaiting(TenantUser user) {
    return casework.sharing().queries().read(user, SharingService::awaiting).orElseThrow();
  }
}
