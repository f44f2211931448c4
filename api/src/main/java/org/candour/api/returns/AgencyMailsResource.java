package org.candour.api.returns;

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
import org.candour.casework.command.Who;

/** REST endpoint showing when each agency was last emailed about a request in a case. */
@Path("partnerships/{partnership}/cases/{reference}/agency-mails")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AgencyMailsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /**
   * Available to the business unit. Other callers get 404, because an empty list would imply that
   * nothing was sent.
   */
  @GET
  public AgencyMailsBody list(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    Who who = callers.in(partnership);
    return casework
        .cases()
        .view(who, reference)
        .filter(view -> view.caller().runs())
        .map(view -> AgencyMailsBody.of(casework.returns().told(who, reference)))
        .orElseThrow(Stopped::notFound);
  }
}
