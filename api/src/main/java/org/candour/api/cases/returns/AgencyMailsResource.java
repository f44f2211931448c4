package org.candour.api.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.command.TenantUser;

/** REST endpoint showing when each agency was last emailed about a request in a case. */
@Path("partnerships/{partnership}/cases/{reference}/agency-mails")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AgencyMailsResource extends AbstractResource {
  @Inject CaseService caseService;
  @Inject ReturnService returnService;

  /**
   * Available to the business unit. Other callers get 404, because an empty list would imply that
   * nothing was sent.
   */
  @GET
  public AgencyMailsResponse list() {
    TenantUser user = user();
    return caseService
        .view(user, reference)
        .filter(view -> view.caller().inBusinessUnit())
        .map(view -> AgencyMailsResponse.of(returnService.lastEmailed(user, reference)))
        .orElseThrow(ProblemException::notFound);
  }
}
