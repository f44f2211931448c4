package org.candour.api.records.audittrail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.records.audittrail.AuditTrailService;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's log of refused commands. Available to the business unit and the
 * scrutineer; other callers get 404.
 */
@Path("partnerships/{partnership}/refusals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class RefusalsResource extends AbstractResource {
  @Inject AuditTrailService auditTrailService;

  /** Returns a page of refusals, newest first. */
  @GET
  public RefusalsResponse read(@QueryParam("page") @Nullable String page) {
    int number = QueryParams.page(page);
    return auditTrailService
        .refusals(user(), number)
        .map(RefusalsResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
