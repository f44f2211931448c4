package org.candour.deploy.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.api.reporting.board.BoardOverviewResponse;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.PaperBlock;
import org.candour.application.reporting.board.PaperLayout;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.late.Boards;
import org.candour.application.reporting.periodreports.BoardPaperTables;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.work.home.HomeView;
import org.candour.document.write.chart.Chart;
import org.candour.domain.body.Agency;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.progress.FirstLimit;

/** Reads Home, the overview and its downloads. */
record BoardChecks(World world, Reading reading) {

  /** Home and the Actions page show only the current year. */
  void home() {
    Reading home = reading.in("Home");
    HomeView view = world.casework().home().view(reading.reader()).orElseThrow();

    if (view.caller().role() == PrimaryRole.CHAIR) {
      home.expect(view.timeliness().map(HomeView.Timeliness::onTime).orElse(0), Measure.ON_TIME);
      home.expect(
          view.timeliness().map(HomeView.Timeliness::total).orElse(0),
          Measure.ON_TIME,
          Measure.LATE);
    }
    if (view.caller().inBusinessUnit()) {
      home.expect(
          view.overdueActions().stream().mapToInt(HomeView.AgencyCount::count).sum(),
          Measure.ACTIONS_OVERDUE);
      view.overdueActions()
          .forEach(
              owner ->
                  home.of(Tally.Scope.ALL.ownedBy(owner.agency()))
                      .expect(owner.count(), Measure.ACTIONS_OVERDUE));
    }
    Reading actions = reading.in("Actions");
    actions.expect(
        board().overdueActions(reading.reader()).orElseThrow().count(), Measure.ACTIONS_OVERDUE);
  }

  /** The page's figures are stored, so one that is missing or stale is a fault too. */
  void lastTwelveMonths() {
    PaperLayout paper = board().today(reading.reader()).orElseThrow().paper();
    Reading page = reading.in("Overview");
    new PaperChecks(world, page).check(paper.passages("", List.of()));
    new ShownExceptionChecks(
            page,
            world.read(request -> new ReviewSummaryQuery(request).read()).includingConflicts())
        .overview(paper);
    page.expectEqual(
        "The types that are timed",
        paper.ofKind(PaperBlock.Kind.TIMELINESS).count(),
        page.types(Measure.ON_TIME, Measure.LATE).size());
    Map.of(
            PaperBlock.Kind.REVIEWS,
            List.of(Measure.REVIEWS_PUBLISHED, Measure.REVIEWS_UNDER_WAY),
            PaperBlock.Kind.COMPLETED,
            Phrase.EVERY_ACTION)
        .forEach(
            (kind, measures) -> {
              if (paper.ofKind(kind).findAny().isEmpty()) {
                page.expect(0, measures.toArray(Measure[]::new));
              }
            });
  }

  /**
   * Each figure of a highlight report covers the types of review in which its group has that step.
   */
  void highlightReports() {
    for (ReviewType report : world.framework().matterTypes()) {
      PeriodReportTemplate.of(report)
          .filter(template -> template.months() == reading.period().months())
          .flatMap(template -> template.draftingStep(report))
          .ifPresent(sending -> highlightReport(report, Boards.bodyOf(sending.owner()).toList()));
    }
  }

  private void highlightReport(ReviewType report, List<String> group) {
    Stream<ReportTable> tables =
        world
            .casework()
            .periodReports()
            .view(reading.reader(), new ReportKey(report.id(), reading.period().id()))
            .stream()
            .flatMap(view -> view.sections().stream())
            .flatMap(section -> section.tables().stream());
    for (PaperBlock figure :
        BoardPaperTables.paperIn(tables).map(PaperLayout::figures).orElse(List.of())) {
      Predicate<TalliedReview> own =
          review ->
              covering(figure.kind(), review.type)
                  .flatMap(Boards::bodyOf)
                  .anyMatch(group::contains);
      new PaperChecks(
              world,
              reading
                  .in("Highlight report")
                  .of(group.isEmpty() ? Tally.Scope.ALL : Tally.Scope.of(report.id(), own)))
          .check(new PaperLayout(List.of(figure)).passages("", List.of()));
    }
  }

  /** Returns those whose highlight reports count a type of review in a figure. */
  private static Stream<Owner> covering(PaperBlock.Kind figure, ReviewType type) {
    if (figure == PaperBlock.Kind.TIMELINESS) {
      return FirstLimit.stepsOf(type).stream().map(Step::owner);
    }
    if (figure == PaperBlock.Kind.COMPLETED) {
      return type.steps().stream()
          .filter(step -> step.items().reportsOnActions())
          .flatMap(step -> ((Step.Obligation) step).recipients().stream());
    }
    return type.steps().stream().filter(Step::signsOffDocument).map(Step::owner);
  }

  void overview() {
    Reading page = reading.in("Overview");
    BoardOverview overview = board().view(reading.reader(), year()).orElseThrow();
    overview.totals().forEach(total -> page.expect(total.count(), total.measure()));
    overview.charts().forEach(page::expectChart);
    page.expectThemes(overview.topics().themes().rows());
    Chart actions = overview.topics().actions();
    for (Agency agency : world.framework().policyAgencies()) {
      actions.rows().stream()
          .filter(row -> row.get(0).equals(agency.name()))
          .forEach(
              row ->
                  page.of(Tally.Scope.ALL.ownedBy(agency.id()))
                      .expectColumns(actions.columns(), List.of(row)));
    }
    page.expect(overview.topics().timeliness().rows().size(), Measure.ON_TIME, Measure.LATE);
    reading
        .in("Overview API")
        .expectRows(
            BoardOverviewResponse.of(overview).measures().stream()
                .map(each -> List.of(each.label(), String.valueOf(each.count())))
                .toList(),
            0);
  }

  void downloads() {
    for (boolean forPublication : List.of(false, true)) {
      new PaperChecks(world, reading.in(forPublication ? "Public board paper" : "Board paper"))
          .check(board().paper(reading.reader(), year(), forPublication).orElseThrow().passages());
    }
    ReviewLog log = board().log(reading.reader(), year()).orElseThrow();
    reading
        .in("Review log")
        .expect(log.entries().size() + log.unopened(), Measure.OPEN, Measure.CLOSED);
    reading.in("Review log spreadsheet").expectRows(Reading.sheet(log.spreadsheet(), "Totals"), 0);
  }

  private Optional<String> year() {
    return Optional.of(reading.period().id());
  }

  private BoardOverviewService board() {
    return new BoardOverviewService(world.services().queries());
  }
}
