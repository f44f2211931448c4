package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.edge.AtMost;

/** REST endpoint for viewing and changing who has access to a case. */
@Path("partnerships/{partnership}/cases/{reference}/access")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AccessResource {
  private static final int A_NARRATIVE = 64 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /**
   * Returns the access list to users who decide access requests or may declare conflicts of
   * interest for others. An agency's contact sees only that agency's representatives.
   */
  @GET
  public AccessBody read(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    Who who = callers.caller(partnership).who();
    return casework
        .access()
        .view(who, reference)
        .map(AccessBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Executes the access command selected by {@code do}. The response contains no case content. */
  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(A_NARRATIVE)
  public Response record(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      Form form,
      @Context HttpHeaders headers) {
    Who who = callers.caller(partnership).who();
    Command.OnAccess command = AccessForms.read(form);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return Settled.plainly(
        casework.access().on(who, reference, command, terms),
        Response.Status.OK,
        said -> new Said(said.reference(), said.open()));
  }

  /**
   * Confirms that the command was recorded.
   *
   * @param open whether the caller still has access to the case
   */
  public record Said(String reference, boolean open) implements JsonBody {}
}
