package org.candour.web.reviews.reports;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.Optional;
import org.candour.application.reviews.reports.ReportService;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.web.common.form.QuestionControls;
import org.candour.web.common.sections.SectionedDownload;
import org.jspecify.annotations.Nullable;

/** Downloads a review's report. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/download")
public class ReportDownload extends SectionedDownload {

  @Inject ReportService reportService;

  /** The number of a signed version. Without it, the report is downloaded as it is now. */
  @QueryParam("version")
  @Nullable String version;

  @Override
  protected Optional<GeneratedPaper> paper() {
    return version == null
        ? reportService.paper(user(), reference, review)
        : reportService.signedPaper(
            user(), reference, review, QuestionControls.numberOrZero(version));
  }
}
