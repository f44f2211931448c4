package org.candour.api.records.disclosure;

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
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DisclosureCommand;
import org.candour.application.common.disclosure.ReferredTextService;
import org.candour.http.MaxBodySize;

/** REST endpoint for the business unit's list of shared text that may identify a person. */
@Path("partnerships/{partnership}/text-to-check")
public class ReferredTextResource extends AbstractResource {
  @Inject ReferredTextService referredTextService;

  /** Names the text that was confirmed. */
  public record Confirmed(String item) implements JsonResponse {}

  @GET
  public ReferredTextsResponse list() {
    return ReferredTextsResponse.of(found(referredTextService.list(user())));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response confirm(JsonRequest json) {
    require(caller().canCheckSharedText());
    DisclosureCommand.ConfirmMatches command =
        new DisclosureCommand.ConfirmMatches(json.text("item"), json.narrative("reason"));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        referredTextService.confirm(user(), command, options), Confirmed::new);
  }
}
