package org.candour.api.cases;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.candour.api.common.filter.AbstractResource;

/** REST endpoint describing the referral forms, for a client to read before referring. */
@Path("partnerships/{partnership}/referral-forms")
public class ReferralFormsResource extends AbstractResource {

  /** Returns one form per review type under the policy in force today. */
  @GET
  public ReferralFormsResponse read() {
    return ReferralFormsResponse.of(caller());
  }
}
