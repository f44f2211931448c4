package org.candour.api.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.http.MaxBodySize;

/** REST endpoint for viewing and changing who has access to a case. */
@Path("partnerships/{partnership}/cases/{reference}/access")
public class CaseAccessResource extends AbstractResource {
  private static final int MAX_BODY_BYTES = 64 * 1024;

  @Inject AccessService accessService;

  /**
   * Returns the access list to users who decide access requests or may declare conflicts of
   * interest for others. An agency's contact sees only that agency's representatives.
   */
  @GET
  public CaseAccessResponse read() {
    TenantUser user = caller().user();
    return CaseAccessResponse.of(found(accessService.view(user, reference)));
  }

  /** Executes the access command selected by {@code do}. The response contains no case content. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response record(JsonRequest json) {
    TenantUser user = caller().user();
    AccessCommand command = AccessCommandParser.read(json);
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        accessService.execute(user, reference, command, options),
        accessResult -> new AccessRecorded(accessResult.reference(), accessResult.open()));
  }

  /**
   * Confirms that the command was recorded.
   *
   * @param open whether the caller still has access to the case
   */
  public record AccessRecorded(String reference, boolean open) implements JsonResponse {}
}
