package org.candour.api.records.audittrail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's log of refused commands. Available to the business unit and the
 * scrutineer; other callers get 404.
 */
@Path("partnerships/{partnership}/refusals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RefusalsResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Returns a page of refusals, newest first. */
  @GET
  public RefusalsResponse read(
      @PathParam("partnership") String partnership, @QueryParam("page") @Nullable String page) {
    int number = QueryParams.page(page);
    return casework
        .auditTrail()
        .refusals(callers.tenantUser(partnership), number)
        .map(RefusalsResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
