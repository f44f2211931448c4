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

/** REST endpoint for the names against which a user declares their interests in a case. */
@Path("partnerships/{partnership}/cases/{reference}/declaration")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DeclarationResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @GET
  public DeclarationResponse show(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    return casework
        .declarations()
        .names(callers.tenantUser(partnership), reference)
        .map(DeclarationResponse::new)
        .orElseThrow(ProblemException::notFound);
  }
}
