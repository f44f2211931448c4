package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.candour.api.common.filter.ApiCallerResolver;

/** REST endpoint describing the referral forms, for a client to read before referring. */
@Path("partnerships/{partnership}/referral-forms")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReferralFormsResource {
  @Inject ApiCallerResolver callers;

  /** Returns one form per review type under the policy in force today. */
  @GET
  public ReferralFormsResponse read(@PathParam("partnership") String partnership) {
    return ReferralFormsResponse.of(callers.caller(partnership));
  }
}
