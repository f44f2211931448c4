package org.candour.api.cases.protections;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.cases.protections.ProtectionService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.http.MaxBodySize;

/** REST endpoint with which the business unit reads a case's protections, and decides on them. */
@Path("partnerships/{partnership}/cases/{reference}/protections")
public class ProtectionsResource extends AbstractResource {
  /** Room for a phrase and a reason. */
  private static final int MAX_BODY_BYTES = 2 * ONE_NARRATIVE;

  @Inject ProtectionService protectionService;

  @GET
  public ProtectionsResponse read() {
    return ProtectionsResponse.of(
        found(protectionService.view(caller().user(), reference)), List.of());
  }

  /** Executes the command selected by {@code do}, and returns the protections that remain. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response record(JsonRequest json) {
    TenantUser user = caller().user();
    ProtectionCommand command = ProtectionCommandParser.read(json);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        protectionService.execute(user, reference, command, options),
        reviewed -> ProtectionsResponse.of(reviewed.view(), reviewed.notes()));
  }
}
