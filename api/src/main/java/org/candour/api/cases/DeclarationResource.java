package org.candour.api.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;
import org.candour.application.cases.access.DeclarationService;

/** REST endpoint for the names against which a user declares their interests in a case. */
@Path("partnerships/{partnership}/cases/{reference}/declaration")
public class DeclarationResource extends AbstractResource {
  @Inject DeclarationService declarationService;

  @GET
  public DeclarationResponse show() {
    return new DeclarationResponse(found(declarationService.briefing(user(), reference)).names());
  }
}
