package org.candour.api.record;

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
 * REST endpoint for a partnership's log of refused commands. Available to the business unit and the
 * scrutineer; other callers get 404.
 */
@Path("partnerships/{partnership}/refusals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RefusalsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Returns a page of refusals, newest first. */
  @GET
  public RefusalsBody read(
      @PathParam("partnership") String partnership, @QueryParam("page") @Nullable String page) {
    int number = Params.page(page);
    return casework
        .record()
        .refusals(callers.in(partnership), number)
        .map(RefusalsBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
