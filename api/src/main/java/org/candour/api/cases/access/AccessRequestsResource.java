package org.candour.api.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessRequestCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.http.MaxBodySize;

/**
 * REST endpoint for requesting access to a case. The response does not reveal whether the case
 * exists.
 */
@Path("partnerships/{partnership}/access-requests")
public class AccessRequestsResource extends AbstractResource {
  private static final int MAX_BODY_BYTES = 64 * 1024;
  private static final String ACKNOWLEDGEMENT =
      "If a case with this reference exists and you cannot see it, your request has been"
          + " sent to the business unit. You will be able to open the case if they grant access.";

  @Inject AccessService accessService;

  /** Requests access, with a reason. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response requestAccess(JsonRequest json) {
    TenantUser user = caller().user();
    AccessRequestCommand.RequestAccess command = AccessCommandParser.request(json);
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return OutcomeResponses.withoutETag(
        accessService.requestAccess(user, command.reference(), command.reason(), options),
        Response.Status.ACCEPTED,
        asked -> new Asked(ACKNOWLEDGEMENT));
  }

  /** Acknowledges the request. */
  public record Asked(String says) implements JsonResponse {}
}
