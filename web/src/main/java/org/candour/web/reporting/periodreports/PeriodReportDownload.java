package org.candour.web.reporting.periodreports;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.candour.application.reporting.periodreports.PeriodReportService;
import org.candour.application.reporting.periodreports.ReportKey;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.web.common.sections.SectionedDownload;

/** Downloads a report on a period. */
@Path("p/{partnership}/reports/{register}/{period}/download")
public class PeriodReportDownload extends SectionedDownload {

  @Inject PeriodReportService periodReportService;

  @PathParam("register")
  String type = "";

  @PathParam("period")
  String period = "";

  @Override
  protected Optional<GeneratedPaper> paper() {
    return periodReportService.paper(user(), new ReportKey(type, period));
  }
}
