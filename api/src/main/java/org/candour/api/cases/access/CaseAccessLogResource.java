package org.candour.api.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.QueryParams;
import org.candour.application.records.audittrail.AuditTrailService;
import org.jspecify.annotations.Nullable;

/**
 * REST endpoint for a case's access log. Available to the business unit and the scrutineer; other
 * callers get 404.
 */
@Path("partnerships/{partnership}/cases/{reference}/readings")
public class CaseAccessLogResource extends AbstractResource {
  @Inject AuditTrailService auditTrailService;

  /** Returns a page of log entries, newest first. */
  @GET
  public AccessLogResponse read(@QueryParam("page") @Nullable String page) {
    int number = QueryParams.page(page);
    return AccessLogResponse.of(found(auditTrailService.accessLog(user(), reference, number)));
  }
}
