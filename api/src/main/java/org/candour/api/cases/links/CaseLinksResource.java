package org.candour.api.cases.links;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.json.WireCodes;
import org.candour.application.cases.links.CaseLinkService;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.journal.CaseLinkEvent;

/** REST endpoint for the links between a case and related cases. */
@Path("partnerships/{partnership}/cases/{reference}/links")
public class CaseLinksResource extends AbstractResource {
  @Inject CaseLinkService caseLinkService;

  @GET
  public CaseLinksResponse list() {
    return CaseLinksResponse.of(found(caseLinkService.view(caller().user(), reference)));
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response change(JsonRequest json) {
    TenantUser user = caller().user();
    boolean links = json.oneOf("do", Map.of("link", true, "unlink", false), true);
    String other = json.text("reference");
    CaseLinkCommand command =
        links
            ? new CaseLinkCommand.LinkCase(
                other,
                json.oneOf(
                    "reason",
                    WireCodes.all(CaseLinkEvent.Relation.class),
                    CaseLinkEvent.Relation.OTHER))
            : new CaseLinkCommand.UnlinkCase(other);
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        caseLinkService.execute(user, reference, command, options), CaseLinksResponse::of);
  }

  /** The linked cases that the client may know of, oldest link first. */
  public record CaseLinksResponse(List<LinkResponse> links) implements JsonResponse {

    /** One linked case. */
    public record LinkResponse(
        String reference, CaseLinkEvent.Relation reason, boolean openedByMistake) {}

    static CaseLinksResponse of(CaseLinkService.Links links) {
      return new CaseLinksResponse(
          links.cases().stream()
              .map(
                  linked ->
                      new LinkResponse(
                          linked.reference(), linked.reason(), linked.openedByMistake()))
              .toList());
    }
  }
}
