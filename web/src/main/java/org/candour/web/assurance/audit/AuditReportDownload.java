package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import java.util.Optional;
import org.candour.application.assurance.audit.AuditReportService;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.web.common.sections.SectionedDownload;

/** Downloads an audit's report. */
@Path("p/{partnership}/cases/{reference}/audit/report/download")
public class AuditReportDownload extends SectionedDownload {
  @Inject AuditReportService auditReportService;

  @Override
  protected Optional<GeneratedPaper> paper() {
    return auditReportService.paper(user(), reference);
  }
}
