package org.candour.web.reporting.periodreports;

import java.util.List;
import java.util.Optional;
import org.candour.application.reporting.figures.CountedRow;
import org.candour.application.reporting.periodreports.PeriodReportView;
import org.candour.application.reporting.periodreports.ReportTable;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.ActionSummary;
import org.candour.engine.summary.ReviewSummary;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** View model of the records behind each line of a report's table. */
public record TableSourcesPage(
    String report, String title, String asAt, boolean frozen, String note, List<Group> groups) {

  /** The records behind one line. */
  public record Group(String heading, List<Source> sources) {}

  /** One review or action. */
  public record Source(Link link, String detail) {}

  public static TableSourcesPage of(PeriodReportView report, ReportTable table) {
    String base = Urls.inPartnership(report.caller());
    return new TableSourcesPage(
        report.title(),
        table.title(),
        LondonTime.format(report.asAt()),
        report.state() != PeriodReportView.State.NOT_STARTED
            && report.state() != PeriodReportView.State.DRAFT,
        table.note(),
        table.lines().stream()
            .map(
                line ->
                    new Group(
                        line.cells().get(0).lines().findFirst().orElse("")
                            + (table.kind() == ReportTable.Kind.LIST
                                ? ""
                                : ": " + line.cells().get(line.cells().size() - 1)),
                        line.sources().stream().map(row -> source(base, row)).toList()))
            .toList());
  }

  private static Source source(String base, CountedRow row) {
    ReviewSummary review = row.review();
    Optional<ActionSummary> live = row.action().filter(action -> !review.imported());
    return new Source(
        Link.to(
            review.reference()
                + live.map(action -> ", " + action.id().replace('-', ' ')).orElse(""),
            base
                + "/"
                + review.path()
                + live.map(action -> Urls.of("actions", action.id())).orElse("")),
        review.name()
            + (review.imported() ? " (imported), " : ", ")
            + LondonTime.format(row.day()));
  }
}
