package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.time.Month;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reporting.board.BoardOverviewService;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.time.ReportPeriod;

/** Compares every place that shows a figure with the tally. */
final class FigureChecks {
  private final World world;
  private final LocalDate since;
  private final Findings findings;
  private final Readers readers;
  private final ReportChecks reports;
  private int turn;

  FigureChecks(World world) {
    this.world = world;
    this.since = world.clock().today();
    this.findings = new Findings(world.clock());
    this.readers = new Readers(world);
    this.reports = new ReportChecks(world);
  }

  Findings findings() {
    return findings;
  }

  /** Checks every year and quarter so far. All read the pages, and they take turns at the rest. */
  void check() {
    checkCounting();
    List<TenantUser> all = readers.all();
    List<ReportPeriod> years = periods(ReportPeriod.YEAR, since);
    for (TenantUser reader : all) {
      new BoardChecks(world, reading(reader, years.get(0))).home();
      for (ReportPeriod year : years) {
        new BoardChecks(world, reading(reader, year)).overview();
        new ComparisonChecks(world, reading(reader, year)).page();
        reports.read(reading(reader, year));
      }
    }
    for (ReportPeriod year : years) {
      Reading reading = reading(all.get(turn++ % all.size()), year);
      new BoardChecks(world, reading).downloads();
      TenantUser manager = world.manager();
      new ReviewLogChecks(reading(manager, year).in("Review log"))
          .check(
              new BoardOverviewService(world.services().queries())
                  .log(manager, Optional.of(year.id()))
                  .orElseThrow());
      new ComparisonChecks(world, reading).downloads();
    }
    for (ReportPeriod quarter : periods(ReportPeriod.QUARTER, since)) {
      reports.read(reading(all.get(turn++ % all.size()), quarter));
      new BoardChecks(world, reading(world.manager(), quarter)).highlightReports();
    }
  }

  /** Checks Overview, and what every place counts with, back to the earliest import. */
  void checkCounting() {
    followCalendar();
    TenantUser manager = world.manager();
    new BoardChecks(world, reading(manager, ReportPeriod.yearTo(world.clock().today())))
        .lastTwelveMonths();
    ReviewSummaries summaries = world.read(request -> new ReviewSummaryQuery(request).read());
    new ExceptionChecks(world, reading(manager, ReportPeriod.yearTo(world.clock().today())))
        .cases(summaries);
    for (int months : List.of(ReportPeriod.QUARTER, ReportPeriod.YEAR)) {
      for (ReportPeriod period : periods(months, since.minusYears(1))) {
        Figures figures = Figures.of(world.framework(), summaries, period);
        new ExceptionChecks(world, reading(manager, period)).counted(figures);
        for (Measure measure : Measure.values()) {
          List<String> rows =
              figures.rows(measure).stream().map(row -> row.review().reference()).sorted().toList();
          reading(manager, period).expectCounted(rows, measure);
        }
      }
    }
  }

  /** Sends the reports on the year and the quarter that have just ended. */
  void sendReports() {
    followCalendar();
    for (int months : List.of(ReportPeriod.YEAR, ReportPeriod.QUARTER)) {
      reports.send(reading(world.manager(), periods(months, since).get(1)), readers.scrutineer());
    }
  }

  /** Returns the periods since a day, latest first. */
  private List<ReportPeriod> periods(int months, LocalDate first) {
    return Stream.iterate(
            ReportPeriod.containing(world.clock().today(), Month.APRIL, months),
            period -> !period.last().isBefore(first),
            ReportPeriod::previous)
        .toList();
  }

  private Reading reading(TenantUser reader, ReportPeriod period) {
    return new Reading(world.tally(), findings, "Figures", reader, period, Tally.Scope.ALL);
  }

  private void followCalendar() {
    if (!world.framework().calendarsRead().isEmpty()) {
      for (String reference : world.tally().cases()) {
        world.tally().diary(reference).followCalendar(CaseState.read(world, reference));
      }
    }
  }
}
