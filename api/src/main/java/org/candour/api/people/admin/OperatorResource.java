package org.candour.api.people.admin;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.people.admin.NewPartnership;
import org.candour.application.people.admin.OperatorAccessService;
import org.candour.application.people.admin.TenantAdminService;
import org.candour.application.people.admin.TenantSummary;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.PublicUrl;

/**
 * REST endpoint for opening and closing partnerships. Responds 404 to callers other than operators.
 */
@Path("operator/partnerships")
public class OperatorResource extends AbstractResource {
  @Inject OperatorAccessService operating;

  /** Lists all partnerships by name. */
  @GET
  public OpenPartnerships list() {
    return new OpenPartnerships(adminService().all().stream().map(OperatorResource::row).toList());
  }

  private static Row row(TenantSummary tenantSummary) {
    return new Row(
        tenantSummary.id().value(),
        tenantSummary.name(),
        tenantSummary.opened(),
        tenantSummary.closed());
  }

  /** Creates a partnership, which is open immediately. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response open(JsonRequest json) {
    NewPartnership details =
        new NewPartnership(
            json.text("name"),
            json.text("region"),
            json.text("template"),
            new NewPartnership.FirstAdministrator(
                json.text("person"), json.text("agency"), json.text("post")));
    json.validate();
    return OutcomeResponses.withoutETag(
        adminService().open(details), Response.Status.CREATED, LinkResponse::of);
  }

  /** Issues a new invitation link for the first administrator, invalidating the previous one. */
  @POST
  @Path("{opened}/link")
  public Response reissueLink(@PathParam("opened") String opened) {
    return OutcomeResponses.withoutETag(
        adminService().reissueLink(id(opened)), Response.Status.CREATED, LinkResponse::of);
  }

  /** Closes or reopens a partnership. */
  @POST
  @Path("{opened}/closing")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response close(@PathParam("opened") String opened, JsonRequest json) {
    boolean closed = json.flag("closed");
    json.validate();
    return OutcomeResponses.okWithoutETag(
        adminService().close(id(opened), closed), changed -> new Closing(closed));
  }

  private TenantAdminService adminService() {
    return found(operating.adminServiceFor(account()));
  }

  private static PartnershipId id(String opened) {
    return found(PartnershipId.parse(opened));
  }

  /** The partnerships hosted by the service. */
  public record OpenPartnerships(List<Row> partnerships) implements JsonResponse {}

  /** A partnership's name and dates, with none of its data. */
  public record Row(String partnership, String name, Instant opened, Optional<Instant> closed) {}

  /** Whether a partnership is now closed. */
  public record Closing(boolean closed) implements JsonResponse {}

  /** The invitation link for a partnership's first administrator. */
  public record LinkResponse(String partnership, String link, Instant until)
      implements JsonResponse {
    static LinkResponse of(IssuedInvitationLink issued) {
      return new LinkResponse(
          issued.partnership().value(),
          PublicUrl.fromConfig().resolve(issued.path()).map(URI::toString).orElse(issued.path()),
          issued.until());
    }
  }
}
