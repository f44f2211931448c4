package org.candour.api.messaging.webhooks;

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
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.WebhookCommand;
import org.candour.application.messaging.webhooks.WebhookService;

/** REST endpoint with which the business unit manages webhooks ({@code /callbacks}). */
@Path("partnerships/{partnership}/callbacks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class WebhooksResource {
  /** Maximum length of a webhook URL, which exceeds that of ordinary text fields. */
  private static final int MAX_URL_LENGTH = 2_000;

  @Inject ApiCallerResolver callers;
  @Inject WebhookService webhooks;

  /** Lists the webhooks and failed deliveries. */
  @GET
  public WebhooksResponse list(@PathParam("partnership") String partnership) {
    return webhooks
        .view(callers.tenantUser(partnership))
        .map(WebhooksResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Registers a webhook. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response register(
      @PathParam("partnership") String partnership,
      JsonRequest json,
      @Context HttpHeaders headers) {
    WebhookCommand.TellProgram command =
        new WebhookCommand.TellProgram(
            json.longText("address", MAX_URL_LENGTH), json.texts("kinds"));
    json.validate();
    return execute(partnership, command, headers, Response.Status.CREATED);
  }

  /** Rotates a webhook's secret. */
  @POST
  @Path("{callback}/secret")
  public Response rotateSecret(
      @PathParam("partnership") String partnership,
      @PathParam("callback") String callback,
      @Context HttpHeaders headers) {
    return execute(
        partnership, new WebhookCommand.RenewCallbackSecret(callback), headers, Response.Status.OK);
  }

  /** Removes a webhook. */
  @POST
  @Path("{callback}/end")
  public Response remove(
      @PathParam("partnership") String partnership,
      @PathParam("callback") String callback,
      @Context HttpHeaders headers) {
    return execute(
        partnership, new WebhookCommand.TellProgramNoMore(callback), headers, Response.Status.OK);
  }

  /** Retries a failed delivery. */
  @POST
  @Path("again")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response redeliver(
      @PathParam("partnership") String partnership,
      JsonRequest json,
      @Context HttpHeaders headers) {
    WebhookCommand.TellProgramAgain command =
        new WebhookCommand.TellProgramAgain(json.text("change"));
    json.validate();
    return execute(partnership, command, headers, Response.Status.OK);
  }

  private Response execute(
      String partnership, WebhookCommand command, HttpHeaders headers, Response.Status status) {
    CommandOptions options = new CommandOptionsParser(headers).idempotencyKeyOnly();
    return OutcomeResponses.withoutETag(
        webhooks.execute(callers.tenantUser(partnership), command, options),
        status,
        WebhooksResponse::of);
  }
}
