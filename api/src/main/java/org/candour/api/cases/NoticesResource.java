package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.edge.ApiCallers;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;

/**
 * REST endpoint for the notices that the caller currently has to give in a case, with their email
 * recipients.
 */
@Path("partnerships/{partnership}/cases/{reference}/notices")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class NoticesResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Lists the notices in framework order. */
  @GET
  public NoticesBody show(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    return casework
        .notices()
        .of(callers.in(partnership), reference)
        .map(NoticesBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
