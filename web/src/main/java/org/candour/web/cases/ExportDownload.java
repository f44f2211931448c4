package org.candour.web.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.Optional;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PageCallerResolver;

/**
 * Downloads a case export or the proof of one decision. It renders no page, so it is not an MVC
 * controller.
 */
@Path("p/{partnership}/cases/{reference}")
@RequestScoped
public class ExportDownload {
  private static final String ZIP = "application/zip";

  @Inject CaseExportService exports;
  @Inject PageCallerResolver callers;

  @GET
  @Path("export")
  @RateLimited(RateLimit.EXPORT)
  public Response export(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    return file(exports.ofCase(callers.requireCaller(partnership, security).who(), reference));
  }

  @GET
  @Path("history/{place: \\d{1,9}}/proof")
  @RateLimited(RateLimit.EXPORT)
  public Response proof(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("place") long place,
      @Context SecurityContext security) {
    return file(
        exports.ofDecision(callers.requireCaller(partnership, security).who(), reference, place));
  }

  private static Response file(Optional<CaseExportService.Download> file) {
    CaseExportService.Download download = file.orElseThrow(NotFoundException::new);
    return Response.ok(download.content().array(), ZIP)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            "attachment; filename=\"" + download.plainName() + "\"")
        .build();
  }
}
