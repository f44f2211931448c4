package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.REVIEW;
import static org.candour.deploy.fixture.Commands.agreeActions;
import static org.candour.deploy.fixture.Commands.agreed;
import static org.candour.deploy.fixture.Commands.arrival;
import static org.candour.deploy.fixture.Values.user;

import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.late.LateCounts;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateItem.Kind;
import org.candour.application.reporting.late.LateList;
import org.candour.application.reporting.late.LateListQuery;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.tasks.Task.Standing;
import org.candour.web.assurance.scrutiny.ScrutinyLatePage;
import org.candour.web.reporting.board.LateTable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The list of late work")
class LateListTest {
  private static final TenantUser UNIT = user("mk-together", "grace-adeyemi");
  private static final TenantUser MEMBER = user("mk-together", "dev-sandhu");
  private static final TenantUser CONFLICTED = user("mk-together", "helen-marsh");
  private static final ReportKey HIGHLIGHTS = new ReportKey("review-highlight-report", "2026-04");
  private static final LocalDate TODAY = ReportingFixture.TODAY;
  private static final String FULL_REVIEW = "MK-2026-0003";

  @AutoClose private final ReportingFixture fixture = new ReportingFixture("mk-together");

  @Test
  void keeps_last_years_overdue_work_on_1_April() {
    advance(ChronoUnit.DAYS.between(TODAY, LocalDate.of(2027, 4, 1)));

    LateList list = list(UNIT);

    assertThat(list.ofKind(Kind.REVIEW))
        .filteredOn(item -> item.title().equals("Rapid Review (child)"))
        .hasSize(3)
        .allMatch(
            item ->
                item.standing() == Standing.OVERDUE
                    && item.dates().orElseThrow().first().getYear() == 2026);
    assertThat(list.ofKind(Kind.RECURRING_TASK))
        .map(LateItem::id)
        .contains("child-death-highlights", "body:mktsp")
        .doesNotHaveDuplicates();
    assertThat(list.counts().headline())
        .matches(
            "3 reviews, .* are overdue, and \\d more reviews? (has an overdue task|have overdue tasks)");
    assertThat(paper(Optional.empty())).isEqualTo(list);
    assertThat(paper(Optional.of("child-death")).items())
        .isNotEmpty()
        .noneMatch(item -> item.kind() == Kind.REVIEW);
    assertThat(paper(Optional.of("review-group")).ofKind(Kind.REVIEW))
        .isNotEmpty()
        .isSubsetOf(list.items())
        .allMatch(
            item -> item.tasks().stream().anyMatch(task -> task.owner().contains("Review Group")))
        .anyMatch(
            item -> item.tasks().stream().anyMatch(task -> !task.owner().contains("Review Group")));
    assertThat(paper(Optional.of("assurance")).ofKind(Kind.ACTION))
        .as("every review's actions, but not those of the board's own meetings")
        .isNotEmpty()
        .isEqualTo(
            list.ofKind(Kind.ACTION).stream()
                .filter(item -> item.reference().startsWith("MK-"))
                .toList());
    assertThat(paper(Optional.of("child-death")).ofKind(Kind.ACTION)).isEmpty();
    assertThat(list(MEMBER).items())
        .map(LateItem::tasks)
        .isEqualTo(
            list.items().stream().map(LateItem::withoutTypedText).map(LateItem::tasks).toList());
    assertThat(fixture.casework.late().list(user("mk-together", "nina-calloway"))).isEmpty();
  }

  @Test
  void agrees_with_last_years_report_and_log_which_keep_a_case_that_is_then_passed_on() {
    LocalDate later = LocalDate.of(2028, 4, 11);
    advance(ChronoUnit.DAYS.between(TODAY, later));
    LateList list = list(UNIT);
    assertThat(list.items())
        .map(LateItem::reference)
        .noneMatch(reference -> reference.startsWith("DAUD"));
    assertThat(list.ofKind(Kind.RECURRING_TASK))
        .map(LateItem::id)
        .containsOnlyOnce("rapid-review-audit");
    String undecided =
        list.ofKind(Kind.REVIEW).stream()
            .filter(item -> item.title().equals("Rapid Review (child)"))
            .findFirst()
            .orElseThrow()
            .reference();
    fixture.onCase(
        UNIT,
        undecided,
        new DelayCommand.StartDelay(
            REVIEW,
            DelayKind.INQUEST,
            later.minusMonths(1),
            later.plusDays(1),
            "It has yet to sit."));
    String report = annualReport();
    assertThat(report)
        .contains(
            "of which 1 had missed the date set for completion",
            "1 rapid review was delayed for an inquest",
            "1 rapid review was still delayed");
    assertThat(logged(FULL_REVIEW).fullReview())
        .isEqualTo(
            "Under way, was due "
                + LondonTime.format(
                    review(UNIT).tasks().stream()
                        .filter(LateItem.Line::ofReview)
                        .findFirst()
                        .flatMap(LateItem.Line::first)
                        .orElseThrow()));

    for (String reference : List.of(undecided, FULL_REVIEW)) {
      fixture.onCase(
          UNIT,
          reference,
          new ReviewCommand.PassOn("Eastshire", Optional.empty(), later),
          new CommandOptions(
              NOW.basis(),
              Optional.empty(),
              Optional.of("All agree."),
              Optional.empty(),
              Optional.empty()));
    }

    assertThat(annualReport()).isEqualTo(report);
    assertThat(logged(undecided).cells())
        .contains("Passed to another area on 11 April 2028", "Missed");
  }

  private String annualReport() {
    return fixture.periodReport(UNIT, "annual-safeguarding-report", "2027-04").toString();
  }

  private ReviewLog.Entry logged(String reference) {
    return fixture
        .casework
        .boardOverview()
        .log(UNIT, Optional.of("2027-04"))
        .orElseThrow()
        .entries()
        .stream()
        .filter(entry -> entry.review().reference().equals(reference))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void skips_the_cases_that_are_on_time_and_no_others() throws Exception {
    for (int days : List.of(0, 1, 6, 60)) {
      advance(days);
      fixture.installation.execute("update case_summary set counted_tag = null");
      LateList skipping = list(UNIT);
      int read = casesRead();
      fixture.installation.execute("update case_summary set on_time_until = null");
      assertThat(list(UNIT)).isEqualTo(skipping);
      assertThat(casesRead()).isGreaterThan(read);
    }
  }

  private int casesRead() {
    return fixture.read(
        UNIT,
        request ->
            new ReviewSummaryQuery(request)
                .readUnfinished(Set.of(), false, Optional.empty())
                .cases()
                .size());
  }

  @Test
  @Tag("long")
  void calls_the_same_cases_overdue_as_the_case_list() {
    for (int days : List.of(0, 3, 20, 200)) {
      advance(days);
      assertThat(
              fixture.casework.lists().browse(UNIT, 1).orElseThrow().cases().rows().stream()
                  .filter(row -> row.overdueFrom().isPresent())
                  .map(row -> row.reference())
                  .toList())
          .containsExactlyInAnyOrderElementsOf(
              list(UNIT).ofKind(Kind.REVIEW).stream()
                  .filter(item -> item.standing() == Standing.OVERDUE)
                  .map(LateItem::reference)
                  .distinct()
                  .toList());
    }
  }

  @Test
  void tells_each_reader_only_what_they_may_know_of_a_delay() {
    String name =
        CaseSubject.of(fixture.view(UNIT, FULL_REVIEW).assessment().facts()).names().get(0);
    execute(
        new DelayCommand.StartDelay(
            REVIEW, DelayKind.INQUEST, TODAY, TODAY.plusDays(1), "The coroner has yet to sit."));
    advance(2);

    assertThat(review(UNIT).statusText()).endsWith("for an inquest");
    assertThat(review(UNIT).reason()).contains("The coroner has yet to sit.");
    assertThat(review(UNIT).tasks())
        .anyMatch(
            task -> task.name().equals("Review the delay") && task.standing() == Standing.OVERDUE);
    LateItem restricted = review(MEMBER);
    assertThat(restricted.reason()).isEmpty();
    assertThat(restricted.statusText()).endsWith("for an inquest");
    assertThat(restricted.path()).isEmpty();

    execute(
        new DelayCommand.ReviewDelay(
            REVIEW, DelayKind.INQUEST, TODAY, TODAY.plusDays(30), "The inquest of " + name));
    assertThat(paper(Optional.empty()).toString()).contains("Not quoted").doesNotContain(name);

    execute(
        new DelayCommand.ReviewDelay(
            REVIEW, DelayKind.INQUEST, TODAY, TODAY.plusDays(30), "It is adjourned."));
    assertThat(highlightReport())
        .contains(FULL_REVIEW, "for an inquest")
        .doesNotContain("adjourned");
    fixture.declareConflict(UNIT, FULL_REVIEW, CONFLICTED.person());
    assertThat(highlightReport()).contains(FULL_REVIEW, "for an inquest", "downloads leave it out");
    assertThat(highlightReport(CONFLICTED))
        .contains("may be incomplete")
        .doesNotContain(FULL_REVIEW, "for an inquest");
    assertThat(fixture.periodReport(UNIT, HIGHLIGHTS.type(), HIGHLIGHTS.period()).toString())
        .contains("may be incomplete")
        .doesNotContain(FULL_REVIEW, "for an inquest");

    String report =
        fixture.demo.openMatter(
            UNIT,
            HIGHLIGHTS.type(),
            Map.of(PeriodReportTemplate.PERIOD_DATE, new Value.Moment(new OnDate(TODAY))));
    assertThat(
            fixture.casework.periodReports().send(UNIT, HIGHLIGHTS, fixture.demo.attachments, NOW))
        .isInstanceOf(Outcome.Done.class);
    assertThat(highlightReport())
        .contains("Left out of the copy that was sent", FULL_REVIEW, "for an inquest");
    assertThat(
            List.of(highlightReport(CONFLICTED), fixture.view(UNIT, report).history().toString()))
        .allSatisfy(
            copy ->
                assertThat(copy)
                    .contains("may be incomplete")
                    .doesNotContain(FULL_REVIEW, "for an inquest", "Left out"));

    fixture.declareConflict(UNIT, FULL_REVIEW, MEMBER.person());
    assertThat(list(MEMBER).toString()).doesNotContain(FULL_REVIEW);
  }

  @Test
  @Tag("long")
  void follows_an_action_until_the_board_has_seen_it_dropped() {
    execute(agreeActions(agreed("Audit the rota.", "icb", TODAY)));
    assertThat(action()).isEmpty();
    advance(1);
    String id = action().orElseThrow().id();

    execute(
        new ActionCommand.ChangeAction(
            id, "icb", Optional.empty(), TODAY.plusDays(20), "The system is not ready."));
    assertThat(action())
        .get()
        .extracting(LateItem::statusText, LateItem::reason)
        .containsExactly("Overdue, postponed to 30 June 2026", "The system is not ready.");

    fixture.reportAction(MEMBER, FULL_REVIEW, id, Progress.CANNOT, "The funding ended.");
    assertThat(action().orElseThrow().statusText())
        .startsWith("Overdue")
        .endsWith("owner asks to close it");
    assertThat(fixture.casework.boardOverview().view(UNIT, Optional.empty()).toString())
        .contains("Agree or refuse to close an action");

    execute(new ActionCommand.AnswerAction(id, true, Optional.empty()));
    String booked = fixture.book(UNIT, "mktsp", new OnDate(TODAY.plusDays(2)));
    advance(1);
    assertThat(action().orElseThrow().reason()).isEqualTo("The funding ended.");
    advance(1);
    assertThat(action()).as("after a meeting that was only booked").isPresent();
    fixture.atMeeting(UNIT, "mktsp", booked, arrival(new PersonId("helen-marsh")));
    assertThat(action()).isEmpty();
  }

  @Test
  @Tag("long")
  void is_never_cut() {
    fixture.importWithOpenActions(
        UNIT, 200, "child-rapid-review", "lcspr", LocalDate.of(2020, 9, 1));

    assertThat(paper(Optional.empty()).items())
        .filteredOn(item -> item.title().equals("Agree a protocol."))
        .hasSize(200);
    assertThat(list(MEMBER).toString()).doesNotContain("OLD-", "Agree a protocol");
    Caller caller = fixture.casework.home().view(UNIT).orElseThrow().caller();
    assertThat(
            fixture.render(
                caller,
                "scrutiny/late.vm",
                new ScrutinyLatePage(
                    List.of(
                        LateTable.of(
                            caller, fixture.casework.boardOverview().late(UNIT).orElseThrow())))))
        .contains("OLD-200")
        .doesNotContain("Private title");
  }

  @Test
  void lists_a_challenge_at_once_even_in_a_closed_case() throws Exception {
    fixture.demo.runScripts(UNIT.partnership(), "page-budget");
    String closed =
        fixture.casework.lists().cases(UNIT, "", 1).rows().stream()
            .filter(row -> row.status().equals("concluded"))
            .findFirst()
            .orElseThrow()
            .reference();
    fixture.onCase(
        user("mk-together", "imran-qureshi"),
        closed,
        new ScrutinyCommand.NoteScrutiny(
            ScrutinyEvent.ScrutinyNoted.Note.CHALLENGE, "Why no review?", Optional.empty()));

    assertThat(list(MEMBER).items())
        .filteredOn(item -> item.reference().equals(closed))
        .map(LateItem::standing)
        .containsExactly(Standing.CHALLENGED);
    assertThat(boardPaper(MEMBER))
        .contains("has yet to answer the scrutineer’s challenge")
        .doesNotContain("Why no review");
  }

  private String highlightReport() {
    return highlightReport(UNIT);
  }

  private String highlightReport(TenantUser reader) {
    PeriodReportView view = fixture.casework.periodReports().view(reader, HIGHLIGHTS).orElseThrow();
    return view.gaps()
        + view.sections().stream()
            .flatMap(section -> section.tables().stream())
            .map(table -> table.title() + table.rows() + table.note())
            .toList()
            .toString();
  }

  private void advance(long days) {
    fixture.advance(Duration.ofDays(days));
    fixture.demo.projectDuties(UNIT.partnership());
  }

  private void execute(CaseCommand command) {
    fixture.onCase(UNIT, FULL_REVIEW, command, NOW.confirmingMatches("The owner must know."));
  }

  /** Also verifies that Home would count the same. */
  private LateList list(TenantUser reader) {
    LateCounts counts = fixture.casework.late().counts(reader).orElseThrow();
    LateList list = fixture.casework.late().list(reader).orElseThrow();
    assertThat(counts)
        .isEqualTo(
            LateCounts.of(
                list.items().stream()
                    .filter(item -> item.standing() != Standing.DROPPED)
                    .toList()));
    return list;
  }

  private LateList paper(Optional<String> group) {
    return fixture.read(UNIT, request -> new LateListQuery(request).forPaper(group));
  }

  private LateItem review(TenantUser reader) {
    return list(reader).ofKind(Kind.REVIEW).stream()
        .filter(item -> item.reference().equals(FULL_REVIEW))
        .findFirst()
        .orElseThrow();
  }

  private Optional<LateItem> action() {
    return list(UNIT).items().stream()
        .filter(item -> item.title().equals("Audit the rota."))
        .findFirst();
  }

  @Test
  @Tag("long")
  void leaves_out_a_blind_sample_and_the_paper_says_that_it_may_be_incomplete() {
    TenantUser scrutineer = user("mk-together", "imran-qureshi");
    String warning = "may be incomplete";
    execute(
        new DelayCommand.StartDelay(
            REVIEW, DelayKind.INQUEST, TODAY, TODAY.plusDays(1), "The coroner has yet to sit."));
    assertThat(boardPaper(scrutineer)).contains(FULL_REVIEW).doesNotContain(warning);

    fixture.demo.auditBlind(scrutineer);

    assertThat(list(scrutineer).toString()).doesNotContain(FULL_REVIEW, "inquest");
    assertThat(boardPaper(scrutineer)).contains(warning).doesNotContain(FULL_REVIEW, "inquest");
    assertThat(boardPaper(UNIT)).contains(FULL_REVIEW).doesNotContain(warning);
  }

  private String boardPaper(TenantUser reader) {
    return fixture
        .casework
        .boardOverview()
        .paper(reader, Optional.empty(), false)
        .orElseThrow()
        .toString();
  }
}
