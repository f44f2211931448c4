package org.candour.api.callbacks;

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
import org.candour.api.problem.Stopped;
import org.candour.casework.callbacks.CallbackDesk;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;

/** REST endpoint with which the business unit manages webhooks ({@code /callbacks}). */
@Path("partnerships/{partnership}/callbacks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CallbacksResource {
  /** Maximum length of a webhook URL, which exceeds that of ordinary text fields. */
  private static final int ADDRESS = 2_000;

  @Inject ApiCallers callers;
  @Inject CallbackDesk callbacks;

  /** Lists the webhooks and failed deliveries. */
  @GET
  public CallbacksBody list(@PathParam("partnership") String partnership) {
    return callbacks
        .view(callers.in(partnership))
        .map(CallbacksBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Registers a webhook. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response tell(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    Command.TellProgram command =
        new Command.TellProgram(form.longText("address", ADDRESS), form.texts("kinds"));
    form.done();
    return answer(partnership, command, headers, Response.Status.CREATED);
  }

  /** Rotates a webhook's secret. */
  @POST
  @Path("{callback}/secret")
  public Response renew(
      @PathParam("partnership") String partnership,
      @PathParam("callback") String callback,
      @Context HttpHeaders headers) {
    return answer(
        partnership, new Command.RenewCallbackSecret(callback), headers, Response.Status.OK);
  }

  /** Removes a webhook. */
  @POST
  @Path("{callback}/end")
  public Response end(
      @PathParam("partnership") String partnership,
      @PathParam("callback") String callback,
      @Context HttpHeaders headers) {
    return answer(
        partnership, new Command.TellProgramNoMore(callback), headers, Response.Status.OK);
  }

  /** Retries a failed delivery. */
  @POST
  @Path("again")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response again(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    Command.TellProgramAgain command = new Command.TellProgramAgain(form.text("change"));
    form.done();
    return answer(partnership, command, headers, Response.Status.OK);
  }

  private Response answer(
      String partnership,
      Command.OnCallbacks command,
      HttpHeaders headers,
      Response.Status status) {
    Terms terms = new TermsOf(headers).now();
    return Settled.plainly(
        callbacks.on(callers.in(partnership), command, terms), status, CallbacksBody::of);
  }
}
