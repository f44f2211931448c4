package org.candour.api.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.returns.ReturnService;

/** REST endpoint showing when each agency was last emailed about a request in a case. */
@Path("partnerships/{partnership}/cases/{reference}/agency-mails")
public class AgencyMailsResource extends AbstractResource {
  @Inject ReturnService returnService;

  /**
   * Available to the business unit. Other callers get 404, because an empty list would imply that
   * nothing was sent.
   */
  @GET
  public AgencyMailsResponse list() {
    require(openCase().caller().canManageCases());
    return AgencyMailsResponse.of(returnService.lastEmailed(user(), reference));
  }
}
