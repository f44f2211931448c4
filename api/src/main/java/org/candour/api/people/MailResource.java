package org.candour.api.people;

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
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;

/**
 * REST endpoint for email preferences and undelivered emails. Its commands accept no command
 * options in the body.
 */
@Path("partnerships/{partnership}/mail")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MailResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Returns the caller's preferences and, for the business unit, the undelivered emails. */
  @GET
  public MailBody show(@PathParam("partnership") String partnership) {
    return casework
        .mail()
        .view(callers.in(partnership))
        .map(MailBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Chooses between a daily digest and individual emails. */
  @POST
  @Path("choice")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response choose(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    return answer(partnership, new Command.ChooseMail(form.yes("daily")), form, headers);
  }

  /** Retries an undelivered email. */
  @POST
  @Path("again")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response again(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    return answer(partnership, new Command.SendAgain(form.text("mail")), form, headers);
  }

  private Response answer(
      String partnership, Command.OnMail command, Form form, HttpHeaders headers) {
    Terms terms = new TermsOf(headers).now();
    form.done();
    return Settled.plainly(
        casework.mail().on(callers.in(partnership), command, terms),
        Response.Status.OK,
        MailBody::of);
  }
}
