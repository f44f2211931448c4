package org.candour.api.cases.returns;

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
import org.candour.application.common.command.TenantUser;

/** REST endpoint showing when each agency was last emailed about a request in a case. */
@Path("partnerships/{partnership}/cases/{reference}/agency-mails")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AgencyMailsResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /**
   * Available to the business unit. Other callers get 404, because an empty list would imply that
   * nothing was sent.
   */
  @GET
  public AgencyMailsResponse list(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    TenantUser user = callers.tenantUser(partnership);
    return casework
        .cases()
        .view(user, reference)
        .filter(view -> view.caller().inBusinessUnit())
        .map(view -> AgencyMailsResponse.of(casework.returns().lastEmailed(user, reference)))
        .orElseThrow(ProblemException::notFound);
  }
}
