package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Params;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for the access log of partnership data outside any one case. Available to the
 * business unit and the scrutineer; other callers get 404.
 */
@Path("partnerships/{partnership}/readings")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class PartnershipReadingsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Returns a page of log entries, newest first. */
  @GET
  public ReadingsBody read(
      @PathParam("partnership") String partnership, @QueryParam("page") @Nullable String page) {
    int number = Params.page(page);
    return casework
        .record()
        .readings(callers.in(partnership), number)
        .map(ReadingsBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
