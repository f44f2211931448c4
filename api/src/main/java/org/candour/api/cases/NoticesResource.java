package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;

/**
 * REST endpoint for the notices that the caller currently has to give in a case, with their email
 * recipients.
 */
@Path("partnerships/{partnership}/cases/{reference}/notices")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class NoticesResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Lists the notices in framework order. */
  @GET
  public NoticesResponse show(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    return casework
        .notices()
        .of(callers.tenantUser(partnership), reference)
        .map(NoticesResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
