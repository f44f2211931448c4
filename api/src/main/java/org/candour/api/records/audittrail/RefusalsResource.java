package org.candour.api.records.audittrail;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.application.records.audittrail.AuditTrailService;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a partnership's log of refused commands. Available to the business unit and the
 * scrutineer; other callers get 404.
 */
@Path("partnerships/{partnership}/refusals")
public class RefusalsResource extends AbstractResource {
  @Inject AuditTrailService auditTrailService;

  /** Returns a page of refusals, newest first. */
  @GET
  public RefusalsResponse read(@QueryParam("page") @Nullable String page) {
    int number = QueryParams.page(page);
    return RefusalsResponse.of(found(auditTrailService.refusals(user(), number)));
  }
}
