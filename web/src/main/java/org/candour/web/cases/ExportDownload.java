package org.candour.web.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;

/** Downloads a case export or the proof of one decision. */
@Path("p/{partnership}/cases/{reference}")
public class ExportDownload extends AbstractController {
  private static final String ZIP = "application/zip";

  @Inject CaseExportService exports;

  @GET
  @Path("export")
  @RateLimited(RateLimit.EXPORT)
  public Response export() {
    return file(exports.ofCase(caller().user(), reference));
  }

  @GET
  @Path("history/{place: \\d{1,9}}/proof")
  @RateLimited(RateLimit.EXPORT)
  public Response proof(@PathParam("place") long sequence) {
    return file(exports.ofDecision(caller().user(), reference, sequence));
  }

  private static Response file(Optional<CaseExportService.Download> file) {
    CaseExportService.Download download = found(file);
    return Response.ok(download.content().array(), ZIP)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            "attachment; filename=\"" + download.plainName() + "\"")
        .build();
  }
}
