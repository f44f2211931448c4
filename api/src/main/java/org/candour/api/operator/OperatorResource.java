package org.candour.api.operator;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.secret.MadeLink;
import org.candour.edge.PublicAddress;
import org.candour.operating.NewPartnership;
import org.candour.operating.OpenPartnership;
import org.candour.operating.Operating;
import org.candour.operating.OperatorDesk;
import org.candour.tenancy.PartnershipId;

/**
 * REST endpoint for opening and closing partnerships. Responds 404 to callers other than operators.
 */
@Path("operator/partnerships")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class OperatorResource {
  @Inject ApiCallers callers;
  @Inject Operating operating;

  /** Lists all partnerships by name. */
  @GET
  public OpenPartnerships all() {
    return new OpenPartnerships(desk().all().stream().map(OperatorResource::row).toList());
  }

  private static Row row(OpenPartnership one) {
    return new Row(one.id().value(), one.name(), one.opened(), one.closed());
  }

  /** Creates a partnership, which is open immediately. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response open(Form form) {
    NewPartnership wanted =
        new NewPartnership(
            form.text("name"),
            form.text("region"),
            form.text("template"),
            new NewPartnership.FirstRunner(
                form.text("person"), form.text("agency"), form.text("post")));
    form.done();
    return Settled.plainly(desk().open(wanted), Response.Status.CREATED, LinkBody::of);
  }

  /** Issues a new invitation link for the first administrator, invalidating the previous one. */
  @POST
  @Path("{opened}/link")
  public Response link(@PathParam("opened") String opened) {
    return Settled.plainly(desk().linkAnew(id(opened)), Response.Status.CREATED, LinkBody::of);
  }

  /** Closes or reopens a partnership. */
  @POST
  @Path("{opened}/closing")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response close(@PathParam("opened") String opened, Form form) {
    boolean closed = form.yes("closed");
    form.done();
    return Settled.plainly(
        desk().close(id(opened), closed), Response.Status.OK, changed -> new Closing(closed));
  }

  private OperatorDesk desk() {
    return operating.as(callers.person()).orElseThrow(Stopped::notFound);
  }

  private static PartnershipId id(String opened) {
    try {
      return new PartnershipId(opened);
    } catch (IllegalArgumentException notOne) {
      throw Stopped.notFound();
    }
  }

  /** The partnerships hosted by the service. */
  public record OpenPartnerships(List<Row> partnerships) implements JsonBody {}

  /** A partnership's name and dates, with none of its data. */
  public record Row(String partnership, String name, Instant opened, Optional<Instant> closed) {}

  /** Whether a partnership is now closed. */
  public record Closing(boolean closed) implements JsonBody {}

  /** The invitation link for a partnership's first administrator. */
  public record LinkBody(String partnership, String link, Instant until) implements JsonBody {
    static LinkBody of(MadeLink made) {
      return new LinkBody(
          made.partnership().value(),
          PublicAddress.ofThisService().at(made.path()).map(URI::toString).orElse(made.path()),
          made.until());
    }
  }
}
