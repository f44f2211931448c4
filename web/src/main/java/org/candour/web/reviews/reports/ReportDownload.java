package org.candour.web.reviews.reports;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import java.util.Optional;
import org.candour.application.reviews.reports.ReportService;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.web.common.sections.SectionedDownload;

/** Downloads a review's report. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/download")
public class ReportDownload extends SectionedDownload {

  @Inject ReportService reportService;

  @Override
  protected Optional<GeneratedPaper> paper() {
    return reportService.paper(user(), reference, review);
  }
}
