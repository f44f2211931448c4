package org.candour.api.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.access.AccessService;

/** REST endpoint for the names against which a user declares their interests in a case. */
@Path("partnerships/{partnership}/cases/{reference}/declaration")
public class DeclarationResource extends AbstractResource {
  @Inject AccessService accessService;

  @GET
  public DeclarationResponse show() {
    return new DeclarationResponse(found(accessService.briefing(user(), reference)).names());
  }
}
