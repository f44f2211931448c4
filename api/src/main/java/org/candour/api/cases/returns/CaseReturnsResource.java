package org.candour.api.cases.returns;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;

/** REST endpoint for the status of every return in a case. */
@Path("partnerships/{partnership}/cases/{reference}/returns")
public class CaseReturnsResource extends AbstractResource {
  @GET
  public CaseReturnsResponse list() {
    return CaseReturnsResponse.of(openCase());
  }
}
