package org.candour.api.actions;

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
import java.util.Map;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.actions.ActionView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.edge.AtMost;
import org.candour.journal.Happening.ActionReported.Progress;

/** REST endpoint for one action, available to its owner and to users with access to its case. */
@Path("partnerships/{partnership}/cases/{reference}/actions/{action}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ActionResource {
  private static final int NARRATIVE = 128 * 1024;
  private static final Map<String, Progress> PROGRESS = Codes.all(Progress.class);

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("action")
  String action = "";

  /** Returns the action's current state. */
  @GET
  public ActionBody read() {
    return ActionBody.of(now(callers.in(partnership)));
  }

  /** Records a progress report from the owner or the business unit. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVE)
  public Response report(Form form, @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    now(who);
    Command.ReportAction command =
        new Command.ReportAction(
            action, form.oneOf("progress", PROGRESS, Progress.UNDER_WAY), form.narrative("text"));
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return Settled.plainly(
        casework.actions().report(who, reference, command, terms),
        Response.Status.OK,
        ActionBody::of);
  }

  private ActionView now(Who who) {
    return casework.actions().view(who, reference, action).orElseThrow(Stopped::notFound);
  }
}
