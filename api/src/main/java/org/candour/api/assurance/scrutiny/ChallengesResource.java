package org.candour.api.assurance.scrutiny;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;

/** REST endpoint that lists a case's challenges, however they were raised. */
@Path("partnerships/{partnership}/cases/{reference}/challenges")
public class ChallengesResource extends AbstractResource {
  @GET
  public ChallengesResponse list() {
    return new ChallengesResponse(
        openCase().challenges().stream().map(ChallengesResponse.Item::of).toList());
  }
}
