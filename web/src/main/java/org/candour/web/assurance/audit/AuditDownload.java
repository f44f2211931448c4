package org.candour.web.assurance.audit;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.http.DownloadResponses;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads an audit's results as a spreadsheet. It renders no page, so it is not an MVC
 * controller.
 */
@Path("p/{partnership}/cases/{reference}/audit/spreadsheet")
@RequestScoped
public class AuditDownload {
  @Inject Casework casework;

  @GET
  @RateLimited(RateLimit.EXPORT)
  public Response download(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    return casework
        .audits()
        .spreadsheet(PageCallerResolver.tenantUser(partnership, security), reference)
        .map(DownloadResponses::workbook)
        .orElseThrow(NotFoundException::new);
  }
}
