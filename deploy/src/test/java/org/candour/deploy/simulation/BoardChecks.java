package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import org.candour.api.reporting.board.BoardOverviewResponse;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reporting.board.BoardOverview;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.board.ReviewLog;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.work.home.HomeView;
import org.candour.document.write.chart.Chart;
import org.candour.domain.body.Agency;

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
    reading
        .in("Board paper")
        .expectPaper(board().paper(reading.reader(), year(), false).orElseThrow());
    reading
        .in("Public board paper")
        .expectPaper(board().paper(reading.reader(), year(), true).orElseThrow());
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
