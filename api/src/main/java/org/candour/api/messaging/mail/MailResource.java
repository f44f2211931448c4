package org.candour.api.messaging.mail;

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
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.MailCommand;
import org.candour.application.messaging.mail.MailService;

/**
 * REST endpoint for email preferences and undelivered emails. Its commands accept no command
 * options in the body.
 */
@Path("partnerships/{partnership}/mail")
public class MailResource extends AbstractResource {
  @Inject MailService mailService;

  /** Returns the caller's preferences and, for the business unit, the undelivered emails. */
  @GET
  public MailResponse show() {
    return MailResponse.of(found(mailService.view(user())));
  }

  /** Chooses between a daily digest and individual emails. */
  @POST
  @Path("choice")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response choose(JsonRequest json) {
    return execute(new MailCommand.SetEmailPreference(json.flag("daily")), json);
  }

  /** Retries an undelivered email. */
  @POST
  @Path("again")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response resend(JsonRequest json) {
    return execute(new MailCommand.RetryEmail(json.text("mail")), json);
  }

  private Response execute(MailCommand command, JsonRequest json) {
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        mailService.execute(user(), command, options), MailResponse::of);
  }
}
