package org.candour.api.cases.returns;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.AbstractResource;

/** REST endpoint for the status of every return in a case. */
@Path("partnerships/{partnership}/cases/{reference}/returns")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CaseReturnsResource extends AbstractResource {
  @GET
  public CaseReturnsResponse list() {
    return CaseReturnsResponse.of(openCase());
  }
}
