package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Figures;
import org.candour.application.reporting.figures.Measure;
import org.candour.application.reporting.summary.ReviewSummaries;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.domain.time.ReportPeriod;

/** Compares every place that shows a figure with the tally. */
final class FigureChecks {
  private final World world;
  private final Set<String> disagreements = new LinkedHashSet<>();

  FigureChecks(World world) {
    this.world = world;
  }

  List<String> disagreements() {
    return List.copyOf(disagreements);
  }

  void sendReports(LocalDate day) {}

  void check() {
    ReviewSummaries summaries =
        world
            .services()
            .queries()
            .read(world.cast().manager(), request -> new ReviewSummaryQuery(request).read())
            .orElseThrow();
    for (ReportPeriod period :
        Stream.iterate(
                ReportPeriod.containing(world.clock().today(), Month.APRIL, 3),
                ReportPeriod::previous)
            .limit(13)
            .toList()) {
      Figures figures = Figures.of(world.framework(), summaries, period);
      for (Measure measure : Measure.values()) {
        List<String> tallied = world.tally().counted(measure, period, Tally.Scope.ALL);
        List<String> shown =
            new ArrayList<>(
                figures.rows(measure).stream().map(row -> row.review().reference()).toList());
        if (tallied.size() != shown.size()) {
          List<String> missing = tallied.stream().filter(each -> !shown.remove(each)).toList();
          disagreements.add(measure + " " + period.id() + " lacks " + missing + " adds " + shown);
        }
      }
    }
  }
}
