package org.candour.web.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.assurance.audit.AuditService;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads an audit's results as a spreadsheet. */
@Path("p/{partnership}/cases/{reference}/audit/spreadsheet")
public class AuditDownload extends AbstractController {
  @Inject AuditService auditService;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response download() {
    return DownloadResponses.workbook(found(auditService.spreadsheet(user(), reference)));
  }
}
