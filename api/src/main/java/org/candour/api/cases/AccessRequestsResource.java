package org.candour.api.cases;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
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
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.edge.AtMost;

/**
 * REST endpoint for requesting access to a case. The response does not reveal whether the case
 * exists.
 */
@Path("partnerships/{partnership}/access-requests")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class AccessRequestsResource {
  private static final int A_NARRATIVE = 64 * 1024;
  private static final String SAYS =
      "If there is a case of this reference that does not open for you, the business unit has your"
          + " request. It opens for you if it is granted; nothing else is said.";

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Requests access, with a reason. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(A_NARRATIVE)
  public Response ask(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    Who who = callers.caller(partnership).who();
    Command.AskAccess asks = AccessForms.request(form);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return Settled.plainly(
        casework.access().ask(who, asks.reference(), asks.reason(), terms),
        Response.Status.ACCEPTED,
        asked -> new Asked(SAYS));
  }

  /** Acknowledges the request. */
  public record Asked(String says) implements JsonBody {}
}
