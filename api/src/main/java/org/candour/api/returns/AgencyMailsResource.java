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

/** When each agency last got a mail about what a case asks of it. */
@Path("partnerships/{partnership}/cases/{reference}/agency-mails")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AgencyMailsResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** For the business unit. To others an empty list would say that no mail has gone. */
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
