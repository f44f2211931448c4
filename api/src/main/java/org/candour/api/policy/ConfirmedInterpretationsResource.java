package org.candour.api.policy;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.policy.VersionService;

/** REST endpoint with which a partnership confirms interpretations of unclear source documents. */
@Path("partnerships/{partnership}/policy/readings")
public class ConfirmedInterpretationsResource extends AbstractResource {
  @Inject VersionService versionService;

  /** Confirms how the policy in force interprets a rule. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response confirm(JsonRequest json) {
    String rule = json.text("rule");
    json.validate();
    return PolicyVersionResponse.execute(
        versionService,
        user(),
        new PolicyVersionCommand.ConfirmInterpretation(rule),
        commandOptions().idempotencyKeyOnly());
  }
}
