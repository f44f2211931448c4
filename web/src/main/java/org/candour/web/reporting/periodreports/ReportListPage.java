package org.candour.web.reporting.periodreports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.Caller;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** View model of the list of annual and highlight reports. */
public record ReportListPage(List<Kind> kinds) {

  /** The reports of one type. */
  public record Kind(String name, List<Line> reports) {}

  /** The report on one period. */
  public record Line(Link period, String state, String colour) {}

  public static ReportListPage of(Caller caller, List<PeriodReportService.Summary> reports) {
    Map<String, Kind> kinds = new LinkedHashMap<>();
    for (PeriodReportService.Summary report : reports) {
      String href = Urls.inPartnership(caller, "reports", report.type().id(), report.period().id());
      kinds
          .computeIfAbsent(
              report.type().id(), id -> new Kind(report.type().name(), new ArrayList<>()))
          .reports()
          .add(
              new Line(
                  Link.to(report.period().label(), href),
                  report.withdrawn() ? "Withdrawn" : report.state().label(),
                  report.withdrawn() ? "grey" : PeriodReportPage.colour(report.state())));
    }
    return new ReportListPage(List.copyOf(kinds.values()));
  }
}
