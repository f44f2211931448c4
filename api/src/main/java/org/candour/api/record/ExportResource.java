package org.candour.api.record;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.edge.ApiCallers;
import org.candour.api.problem.Stopped;
import org.candour.casework.record.Exports;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/**
 * REST endpoint that exports a case, or the proof of one decision, as a file that can be verified
 * offline.
 */
@Path("partnerships/{partnership}/cases")
@Produces("application/zip")
@RequestScoped
public class ExportResource {
  @Inject ApiCallers callers;
  @Inject Exports exports;

  /** Exports everything in the case that the caller may see. */
  @GET
  @Path("{reference}/export")
  @Paced(Pace.EXPORT)
  public Response export(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    return file(exports.ofCase(callers.caller(partnership).who(), reference));
  }

  /** Exports the proof of the decision recorded in an entry. */
  @GET
  @Path("{reference}/decisions/{place}/proof")
  @Paced(Pace.EXPORT)
  public Response proof(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("place") String place) {
    if (!place.matches("[1-9][0-9]{0,8}")) {
      throw Stopped.notFound();
    }
    return file(
        exports.ofDecision(callers.caller(partnership).who(), reference, Long.parseLong(place)));
  }

  private static Response file(Optional<Exports.File> file) {
    Exports.File there = file.orElseThrow(Stopped::notFound);
    return Response.ok(there.content().array())
        .header(
            HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + there.plainName() + "\"")
        .build();
  }
}
