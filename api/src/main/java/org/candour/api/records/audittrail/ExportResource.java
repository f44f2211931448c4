package org.candour.api.records.audittrail;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint that exports a case, or the proof of one decision, as a file that can be verified
 * offline.
 */
@Path("partnerships/{partnership}/cases")
@Produces("application/zip")
public class ExportResource extends AbstractResource {
  @Inject CaseExportService exports;

  /** Exports everything in the case that the caller may see. */
  @GET
  @Path("{reference}/export")
  @RateLimited(RateLimit.EXPORT)
  public Response export() {
    return file(exports.ofCase(caller().user(), reference));
  }

  /** Exports the proof of the decision recorded in an entry. */
  @GET
  @Path("{reference}/decisions/{place}/proof")
  @RateLimited(RateLimit.EXPORT)
  public Response proof(@PathParam("place") String place) {
    require(place.matches("[1-9][0-9]{0,8}"));
    return file(exports.ofDecision(caller().user(), reference, Long.parseLong(place)));
  }

  private static Response file(Optional<CaseExportService.Download> file) {
    CaseExportService.Download export = found(file);
    return Response.ok(export.content().array())
        .header(
            HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + export.plainName() + "\"")
        .build();
  }
}
