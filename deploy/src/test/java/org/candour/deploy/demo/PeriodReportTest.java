package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.ReportingFixture.TODAY;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Commands.assertRefused;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Commands.recommend;
import static org.candour.deploy.fixture.Values.NO;
import static org.candour.deploy.fixture.Values.YES;
import static org.candour.deploy.fixture.Values.choice;
import static org.candour.deploy.fixture.Values.date;
import static org.candour.deploy.fixture.Values.user;
import static org.candour.deploy.fixture.Values.words;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.HistoryCommand;
import org.candour.application.common.command.LearningCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeriodReportCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.meetings.MeetingView;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.application.reporting.history.PastReviewView;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.document.read.table.TableReader;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.summary.ActionSummary;
import org.candour.web.cases.TaskLinks;
import org.candour.web.common.challenges.ChallengeList;
import org.candour.web.reporting.periodreports.PeriodEditorPage;
import org.candour.web.reporting.periodreports.PeriodReportPage;
import org.candour.web.reporting.periodreports.ReportListPage;
import org.candour.web.reporting.periodreports.TableSourcesPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("An annual or highlight report")
class PeriodReportTest {

  private static final TenantUser MK = user("mk-together", "grace-adeyemi");
  private static final TenantUser DELIVERY = user("mk-together", "dev-sandhu");

  private static final TenantUser KENT = user("kent", "diane-whitlock");
  private static final String ANNUAL = "annual-safeguarding-report";

  @AutoClose
  private static final ReportingFixture fixture = new ReportingFixture("mk-together", "kent");

  private static final Casework casework = fixture.casework;
  private static final PeriodReportService reports = casework.periodReports();

  @Test
  void is_drafted_before_anyone_starts_it() {
    List<PeriodReportService.Summary> listed = reports.list(MK);
    PeriodReportView draft = view(MK, new ReportKey(listed.get(0).type().id(), "2026-04"));

    assertThat(
            fixture.render(
                draft.caller(), "periodreports/list.vm", ReportListPage.of(draft.caller(), listed)))
        .contains("2025 to 2026");
    assertThat(page(draft))
        .contains(
            "Start this report",
            "What cannot yet be evidenced",
            "The views of children and families",
            "before the end of the period");
  }

  @Test
  void a_published_reviews_progress_counts_the_plan_imported_for_its_case() throws Exception {
    ReportKey key = new ReportKey(ANNUAL, "2026-04");
    String table = "adult-findings--published-reviews";
    String reference = publishedCase();
    String before = rows(view(MK, key), table).get(0);
    String plan =
        """
        Review,Action,Agency,Due date,Status
        %1$s,Paint the fence.,mkcc,1/3/2026,In progress
        %1$s,Clear the gutter.,tvp,1/3/2026,Completed"""
            .formatted(reference);
    HistoryService history = casework.history();

    done(
        history
            .importer(MK, HistoryContents.ACTIONS)
            .orElseThrow()
            .confirm(TableReader.read(plan.getBytes(StandardCharsets.UTF_8)), ImportChoices.NONE));
    String after = rows(view(MK, key), table).get(0);
    for (PastReviewView imported : history.list(MK, false, 1).orElseThrow().rows()) {
      if (imported.review().continuedIn().map(LiveCase::reference).equals(Optional.of(reference))) {
        done(
            history.remove(
                MK,
                new HistoryCommand.RemoveHistory(imported.review().id(), Optional.empty(), "Test."),
                NOW));
      }
    }

    assertThat(before).contains("we had completed 0 of 2 actions");
    assertThat(after).contains("we had completed 1 of 4 actions");
    assertThat(rows(view(MK, key), table).get(0)).isEqualTo(before);
  }

  @Test
  void figures_are_as_at_the_years_end_and_link_to_their_rows() {
    fixture.importReviews(MK, 6, "child-rapid-review", "lcspr", LocalDate.of(2015, 5, 5));
    fixture.importReviews(MK, 1, "child-rapid-review", "lcspr", LocalDate.of(2016, 2, 2));
    ReportKey key = new ReportKey(ANNUAL, "2015-04");
    PeriodReportView exact = view(MK, key);

    assertThat(rows(exact, "incidents--referrals"))
        .containsExactly("Received 7", "Closed 6", "Open at the end 1");
    assertThat(rows(exact, "decisions--impact")).contains("Practice has improved 6");
    ReportTable table = exact.table("incidents--referrals").orElseThrow();
    assertThat(table.lines().get(1).sources()).hasSize(6);
    assertThat(
            fixture.render(
                exact.caller(), "periodreports/sources.vm", TableSourcesPage.of(exact, table)))
        .contains("Closed: 6", "/history/");

    PeriodReportView limited = view(DELIVERY, key);
    assertThat(rows(limited, "incidents--referrals"))
        .containsExactly("Received 7", "Closed 6", "Open at the end 1");
    assertThat(page(limited)).doesNotContain("Concerns were not shared", "OLD-");
    assertThat(reports.paper(MK, key).orElseThrow().toString())
        .contains("1 referral was still open")
        .doesNotContain("OLD-", "Private title");
  }

  @Test
  void counts_the_years_exceptions_and_never_gives_0_for_what_was_not_measured() {
    fixture.importReviews(MK, 1, "child-rapid-review", "lcspr", LocalDate.of(2005, 5, 5));
    assertThat(rows(view(MK, new ReportKey(ANNUAL, "2005-04")), "incidents--exceptions"))
        .contains("Return late Not measured", "Disagreement Not measured");
    assertThat(view(MK, new ReportKey(ANNUAL, "2005-04")).table("incidents--exceptions"))
        .as("before 2012, not even the deadline can be checked")
        .map(ReportTable::note)
        .contains("");
    fixture.importReviews(MK, 1, "child-rapid-review", "lcspr", LocalDate.of(2013, 5, 7));
    assertThat(view(MK, new ReportKey(ANNUAL, "2013-04")).table("incidents--exceptions"))
        .map(ReportTable::note)
        .hasValueSatisfying(
            note ->
                assertThat(note)
                    .contains(
                        "For reviews taken from our earlier records, and referrals that were waiting to be accepted, we checked only the deadline for reaching an outcome."));
    assertThat(rows(view(MK, new ReportKey(ANNUAL, "2002-04")), "incidents--exceptions")).isEmpty();

    assertThat(rows(view(MK, new ReportKey(ANNUAL, "2026-04")), "incidents--exceptions"))
        .hasSize(5)
        .doesNotContain("Disagreement Not measured");
  }

  @Test
  void gives_what_reviews_cost() {
    assertThat(costs(reports.withSources(MK, new ReportKey(ANNUAL, "2026-04"))).rows())
        .contains(List.of("Total", "£10,200"));
  }

  private static ReportTable costs(Optional<PeriodReportView> report) {
    return report.orElseThrow().table("money--costs").orElseThrow();
  }

  @Test
  void gives_the_reason_for_not_acting_but_quotes_no_name() {
    ReportKey key = new ReportKey(ANNUAL, "2026-04");
    String reference = publishedCase();
    String name = CaseSubject.of(fixture.view(MK, reference).assessment().facts()).names().get(0);
    fixture.onCase(
        MK,
        reference,
        recommend("Write to the family of " + name + "."),
        NOW.confirmingMatches("The owner needs the name."));
    List<ActionPlan.Recommendation> made =
        fixture.view(MK, reference).assessment().plan().recommendations();
    fixture.onCase(
        MK,
        reference,
        new ActionCommand.AnswerRecommendation(
            made.get(made.size() - 1).recommendation(),
            ActionPlanEvent.RecommendationAnswered.Response.NOT_ACCEPTED,
            Optional.of("The coroner has written."),
            Optional.empty()));

    assertThat(page(view(MK, key)))
        .contains("Not accepted. The coroner has written.", "may identify a person")
        .doesNotContain(name);
    assertThat(page(view(DELIVERY, key))).contains("The coroner has written.").doesNotContain(name);
  }

  @Test
  void a_section_is_requested_from_an_author_who_sees_nothing_else() {
    ReportKey key = start(MK, ANNUAL, "2012-04");
    TenantUser teacher = user("mk-together", "nina-calloway");
    assertThat(reports.view(teacher, key)).isEmpty();
    assertRefused(request(key, teacher, TODAY.minusDays(1)), "today or in the future");
    done(write(MK, key, "voices", "Parents joined a forum.", 0));
    done(request(key, teacher, TODAY.plusDays(9)));

    assertThat(casework.reviewTasks().reportTasks(teacher).keySet())
        .extracting(item -> item.task().name())
        .containsExactly("Write the report section “How education is represented”");
    PeriodReportView own = view(teacher, key);
    CaseView matter = fixture.view(teacher, own.reference().orElseThrow());
    assertThat(new TaskLinks(matter).url(matter.tasks().get(0).task()))
        .endsWith("&section=education");
    assertThat(own.sections())
        .extracting(PeriodReportView.Section::id)
        .containsExactly("education");
    assertThat(fixture.view(teacher, own.reference().orElseThrow()).history().toString())
        .doesNotContain("Parents joined");
    assertRefused(write(teacher, key, "voices", "Mine.", 0), "Only those who produce");
    assertThat(
            editor(
                own.caller(),
                PeriodEditorPage.of(own, "education", reports.authors(teacher, key, "education"))))
        .contains("Requested from Nina Calloway")
        .doesNotContain("Request this section", "From the record");
    PeriodReportView whole = reports.view(MK, key).orElseThrow();
    assertThat(editor(whole.caller(), PeriodEditorPage.of(whole, "voices", List.of())))
        .contains("From the record", "name=\"quote\" value=\"brief\"", "All figures");

    done(write(teacher, key, "education", "Two heads joined.", 0));
    assertThat(casework.reviewTasks().reportTasks(teacher)).isEmpty();
    assertThat(write(MK, key, "education", "An older form.", 0))
        .isInstanceOf(Outcome.Changed.class);
  }

  @Test
  void there_is_one_for_each_whole_period() {
    start(MK, ANNUAL, "2010-04");

    assertRefused(open(MK, ANNUAL, LocalDate.of(2011, 3, 31)), "already a report for 2010 to 2011");
    assertThat(Stream.of("2010-05", "2027-04", "2010", ""))
        .allMatch(period -> reports.view(MK, new ReportKey(ANNUAL, period)).isEmpty());
  }

  @Test
  void is_frozen_when_sent_and_notes_later_differences() {
    fixture.importReviews(KENT, 6, "rapid-review", "alternative", LocalDate.of(2021, 5, 4));
    ReportKey key = start(KENT, "partners-yearly-report", "2021-04");
    assertRefused(send(KENT, key), "Write the section “Independent scrutiny”");
    writeAll(KENT, key);
    String reference = done(send(KENT, key)).reference().orElseThrow();
    assertRefused(write(KENT, key, "reforms", "More.", 0), "sent for approval");
    assertThat(costs(reports.view(KENT, key)).columns()).containsExactly("Reviews", "Spent");

    fixture.importReviews(KENT, 1, "rapid-review", "alternative", LocalDate.of(2021, 6, 1));
    TenantUser chair = user("kent", "steven-barnes");
    assertThat(rows(view(KENT, key), "incidents--referrals")).contains("Received 6");
    assertThat(page(view(KENT, key))).contains("“Received” was 6 and is now 7");
    assertThat(view(chair, key).differences()).isEqualTo(view(KENT, key).differences());

    fixture.onCase(
        chair, reference, new DecisionCommand.Decide(REVIEW, "approval", "amend", Map.of()));
    assertThat(rows(view(KENT, key), "incidents--referrals")).contains("Received 7");
    assertThat(done(send(KENT, key)).differences()).isEmpty();
    fixture.onCase(
        chair, reference, new DecisionCommand.Decide(REVIEW, "approval", "approved", Map.of()));
    assertThat(reports.paper(KENT, key).orElseThrow().marking()).isEmpty();

    publish(reference, chair);
    assertThat(view(KENT, key).state()).isEqualTo(PeriodReportView.State.PUBLISHED);
    GeneratedPaper approved = reports.paper(KENT, key).orElseThrow();
    assertThat(approved.toString()).contains("Imran Qureshi");
    fixture.onPeople(
        KENT, new PersonCommand.NamePerson(new PersonId("imran-qureshi"), "Imran Shah"));
    fixture.importReviews(KENT, 1, "rapid-review", "alternative", LocalDate.of(2021, 7, 1));
    assertThat(reports.paper(KENT, key)).contains(approved);
    assertThat(page(view(KENT, key))).contains("“Received” was 7 and is now 8");
  }

  @Test
  void loses_a_frozen_quotation_when_the_past_review_is_removed() {
    fixture.importPublished(
        MK,
        2,
        "adult-rapid-review",
        "sar",
        LocalDate.of(2002, 5, 6),
        ActionSummary.Status.REPORTED_DONE);
    ReportKey key = start(MK, ANNUAL, "2002-04");
    String removed =
        view(MK, key).sections().stream()
            .flatMap(section -> section.tables().stream())
            .flatMap(table -> table.lines().stream())
            .filter(line -> line.cells().contains("Concerns were not shared."))
            .map(line -> line.sources().get(0).review().subject())
            .findFirst()
            .orElseThrow();
    writeAll(MK, key);
    done(send(MK, key));
    casework.erasureCleanup().run(MK.partnership());
    assertThat(page(view(MK, key))).doesNotContain(Redactor.MARKER);
    assertThat(
            casework
                .history()
                .previewRemoval(MK, Optional.of(removed), Optional.empty())
                .orElseThrow())
        .extracting(copy -> copy.label().replaceFirst(".*: ", ""))
        .containsOnly("Quotation in the report", "Stored PDF of the report");

    done(
        casework
            .history()
            .remove(
                MK, new HistoryCommand.RemoveHistory(removed, Optional.empty(), "Expired."), NOW));

    assertThat(page(view(MK, key))).contains(Redactor.MARKER, "Concerns were not shared.");
    assertThat(fixture.demo.filesOf(MK, view(MK, key).reference().orElseThrow()))
        .isNotEmpty()
        .noneMatch(file -> file.state() == FileView.State.OPENS);
  }

  @Test
  void withholds_a_frozen_quotation_while_it_is_protected_and_loses_it_when_it_is_erased() {
    String finding = "Audit the $1 ward | weekly.\nThen visit 9 Quince Lane.";
    String reference = publishedCase();
    fixture.onLearning(
        MK,
        reference,
        new LearningCommand.RecordFinding(
            REVIEW, finding, List.of("neglect"), false, false, false, List.of()));
    ReportKey key = start(MK, ANNUAL, "2025-04");
    writeAll(MK, key);
    PeriodReportView sent = done(send(MK, key));
    assertThat(sent.differences()).isEmpty();
    assertThat(page(sent)).contains("Audit the $1 ward", "Quince");

    Map<String, Value> sister =
        Map.of(
            FamilyFields.RELATIONSHIP,
            choice("sister"),
            FamilyFields.ADDRESS,
            words("9 Quince Lane"),
            FamilyFields.DO_NOT_CONTACT,
            YES);
    List<FamilyMember> family =
        fixture.onCase(MK, reference, new FamilyCommand.AddRelative(sister)).family().nonSubjects();
    CaseView matter = fixture.view(MK, sent.reference().orElseThrow());
    assertThat(page(view(MK, key)))
        .contains("Audit the $1 ward", "has since been restricted")
        .doesNotContain("Quince");
    assertThat(matter.withoutRestricted().history().toString()).doesNotContain("Quince", ".pdf");
    var lift =
        new FamilyCommand.ChangeFamilyMember(
            family.get(family.size() - 1).id(), Map.of(FamilyFields.DO_NOT_CONTACT, NO));
    fixture.onCase(MK, reference, lift);
    assertThat(page(view(MK, key))).contains("Quince");

    fixture.eraseText(MK, reference, "Audit the");
    assertThat(fixture.demo.filesOf(MK, sent.reference().orElseThrow()))
        .as("the stored PDF")
        .isNotEmpty()
        .noneMatch(file -> file.state() == FileView.State.OPENS);

    assertThat(page(view(MK, key))).contains(Redactor.MARKER).doesNotContain("Audit the $1");
    assertThat(fixture.view(MK, sent.reference().orElseThrow()).history().toString())
        .doesNotContain("Audit the $1");
  }

  private static void publish(String reference, TenantUser checker) {
    String step = "published";
    long file =
        fixture
            .publications
            .view(KENT, reference)
            .orElseThrow()
            .release(REVIEW, step)
            .orElseThrow()
            .offered()
            .get(0)
            .file()
            .sequence();
    long draft =
        release(
                KENT,
                reference,
                new PublicationCommand.PrepareRelease(
                    REVIEW,
                    step,
                    Optional.empty(),
                    List.of(file),
                    "Yearly report",
                    "Our year.",
                    "",
                    "",
                    List.of(),
                    "",
                    Map.of()))
            .status()
            .draft()
            .orElseThrow()
            .number();
    release(
        KENT,
        reference,
        new PublicationCommand.SubmitRelease(
            REVIEW, step, draft, Optional.of(checker.person()), "", true));
    release(checker, reference, new PublicationCommand.ConfirmRelease(REVIEW, step, draft));
    done(fixture.publicPage.turn(KENT, true));
    release(
        KENT,
        reference,
        new PublicationCommand.PublishRelease(REVIEW, step, draft, true, "", Map.of()));
  }

  @Test
  void is_the_same_for_its_owner_who_can_send_it_without_opening_any_review() {
    fixture.importReviews(MK, 1, "adult-rapid-review", "sar", LocalDate.of(2008, 5, 6));
    ReportKey key = start(MK, ANNUAL, "2008-04");
    writeAll(MK, key);
    GeneratedPaper draft = reports.paper(MK, key).orElseThrow();

    assertThat(draft.toString()).contains("bold=Imran Qureshi, rest=, Independent");
    assertThat(reports.paper(DELIVERY, key)).contains(draft);
    PeriodReportView sent = done(send(DELIVERY, key));
    assertThat(reports.paper(DELIVERY, key)).contains(draft);
    assertThat(page(sent))
        .contains("We concluded 1", "We completed 1 action")
        .doesNotContain("Concerns were not shared", "Agree a protocol", "Private title", "OLD-");
  }

  @Test
  void a_highlight_report_goes_to_the_partnership_and_omits_its_empty_sections() {
    ReportKey key = start(MK, "delivery-highlight-report", "2005-07");
    PeriodReportView sent = done(send(MK, key));

    assertThat(page(sent))
        .contains("July to September 2005", "How we count")
        .doesNotContain("None.", "Decisions wanted");
    assertThat(reports.paper(MK, key).orElseThrow())
        .asString()
        .contains("How we count")
        .doesNotContain("From the chair", "Receive the highlight report");
    assertThat(fixture.view(MK, sent.reference().orElseThrow()).meetings())
        .extracting(CaseView.MeetingLink::body)
        .containsExactly("mktsp");
  }

  @Test
  void the_child_death_report_counts_coded_answers_and_needs_its_three_sections() {
    Map<String, Value> facts =
        Map.of(
            "subject",
            choice("child"),
            "died",
            YES,
            "birth",
            choice("live"),
            "normally-resident",
            YES,
            "place-of-death",
            choice("our-area"));
    String reference =
        fixture
            .refer(MK, new ReferralCommand.Refer("child-death-review", "mkuh", facts, Map.of()))
            .reference();
    decideAtMeeting(reference);
    ReportKey key = start(MK, "child-death-annual-report", "2026-04");

    assertThat(rows(view(MK, key), "themes--death-category"))
        .contains("Infection 1", "Malignancy 0");
    assertThat(reports.paper(MK, key).orElseThrow().toString())
        .contains("so few could identify a person")
        .doesNotContain("Infection");
    assertRefused(
        send(MK, key),
        "Themes in child deaths",
        "last year's actions",
        "Recommendations for future work");
  }

  private static void decideAtMeeting(String reference) {
    String body = "child-death";
    String meeting = fixture.book(MK, body, new AtInstant(casework.now()));
    String item =
        atMeeting(meeting, new AgendaCommand.ListItem(reference, REVIEW, "modifiable-factors"))
            .status()
            .items()
            .get(0)
            .item();
    for (String seat : List.of("public-health mkcc", "health icb", "police tvp")) {
      String[] parts = seat.split(" ", -1);
      PersonId member = new PersonId(parts[0] + "-member");
      fixture.onPeople(MK, new PersonCommand.NamePerson(member, "Member for " + parts[0]));
      fixture.appoint(MK, member, parts[1], new HoldsSeat(body, parts[0]), TODAY);
      atMeeting(meeting, arrival(member));
    }
    atMeeting(meeting, new AttendanceCommand.TakeChair(new PersonId("public-health-member")));
    atMeeting(
        meeting,
        new AgendaCommand.DecideItem(
            item,
            "none-found",
            Map.of(
                "death-category", choice("infection"), "bereavement-support", choice("key-worker")),
            List.of(),
            Optional.empty()));
  }

  private static MeetingView atMeeting(String meeting, MeetingCommand command) {
    return fixture.atMeeting(MK, "child-death", meeting, command);
  }

  private static Outcome<CaseView> open(TenantUser unit, String type, LocalDate day) {
    Map<String, Value> answers =
        new HashMap<>(
            Map.of("title", words("The report"), PeriodReportTemplate.PERIOD_DATE, date(day)));
    if (!type.contains("highlight")) {
      answers.put("report-due", date(TODAY.plusMonths(1)));
    }
    return casework.matters().open(unit, type, answers, NOW);
  }

  private static ReportKey start(TenantUser unit, String type, String period) {
    String reference = done(open(unit, type, YearMonth.parse(period).atDay(1))).reference();
    return reports.keyOf(unit, reference).orElseThrow();
  }

  @Test
  void the_editor_opens_at_the_readers_own_section_and_counts_those_left() {
    ReportKey key = start(MK, "annual-safeguarding-report", "2009-04");
    TenantUser member = user("mk-together", "leon-baptiste");
    PeriodReportView report = view(member, key);
    String first = PeriodEditorPage.firstSection(report, ChallengeList.NONE);
    assertThat(report.section(first).orElseThrow().canWrite()).isTrue();
    assertThat(editor(report.caller(), PeriodEditorPage.of(report, first, List.of())))
        .containsPattern("\\d+ sections left")
        .doesNotContain("Send for approval");

    done(request(key, member, TODAY.plusDays(9)));
    assertThat(PeriodEditorPage.firstSection(view(member, key), ChallengeList.NONE))
        .isEqualTo("education");
  }

  private static Outcome<PeriodReportView> request(
      ReportKey key, TenantUser author, LocalDate due) {
    return reports.execute(
        MK, key, new PeriodReportCommand.RequestSection("education", author.person(), due), NOW);
  }

  private static Outcome<PeriodReportView> write(
      TenantUser user, ReportKey key, String section, String text, long revision) {
    return reports.execute(
        user, key, new PeriodReportCommand.WriteSection(section, text, revision), NOW);
  }

  private static void writeAll(TenantUser user, ReportKey key) {
    TenantUser scrutineer = user(user.partnership().value(), "imran-qureshi");
    for (PeriodReportView.Section section : view(user, key).sections()) {
      if (section.isMissing()) {
        if (!section.canWrite()) {
          assertRefused(write(user, key, section.id(), "All is well.", 0), "Only the scrutineer");
        }
        PeriodReportCommand write =
            new PeriodReportCommand.WriteSection(section.id(), "Work went on.", 0);
        done(reports.save(section.canWrite() ? user : scrutineer, key, write, NOW));
      }
    }
  }

  private static PeriodReportView view(TenantUser user, ReportKey key) {
    return reports.view(user, key).orElseThrow();
  }

  private static List<String> rows(PeriodReportView report, String table) {
    return report.table(table).orElseThrow().rows().stream()
        .map(cells -> String.join(" ", cells))
        .toList();
  }

  private static String page(PeriodReportView report) {
    return fixture.render(report.caller(), "periodreports/report.vm", PeriodReportPage.of(report));
  }

  private static String publishedCase() {
    return view(MK, new ReportKey(ANNUAL, "2026-04"))
        .table("adult-findings--published-reviews")
        .orElseThrow()
        .lines()
        .get(0)
        .sources()
        .get(0)
        .review()
        .reference();
  }

  private static ReleaseView release(
      TenantUser user, String reference, PublicationCommand command) {
    return done(fixture.publications.execute(user, reference, command, NOW))
        .release(REVIEW, "published")
        .orElseThrow();
  }

  private static Outcome<PeriodReportView> send(TenantUser user, ReportKey key) {
    return reports.send(user, key, fixture.attachments, NOW);
  }

  private static String editor(Caller reader, PeriodEditorPage page) {
    return fixture.render(reader, "periodreports/editor.vm", page);
  }
}
