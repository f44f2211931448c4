package org.candour.api.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.http.MaxBodySize;

/** REST endpoint for one action, available to its owner and to users with access to its case. */
@Path("partnerships/{partnership}/cases/{reference}/actions/{action}")
public class ActionResource extends AbstractResource {

  private static final Map<String, Progress> PROGRESS = WireCodes.all(Progress.class);

  @Inject ActionService actionService;

  @PathParam("action")
  String action = "";

  /** Returns the action's current state. */
  @GET
  public ActionResponse read() {
    return ActionResponse.of(requireAction(user()));
  }

  /** Records a progress report from the owner or the business unit. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response report(JsonRequest json) {
    TenantUser user = user();
    requireAction(user);
    ActionReportCommand.ReportAction command =
        new ActionReportCommand.ReportAction(
            action, json.oneOf("progress", PROGRESS, Progress.UNDER_WAY), json.narrative("text"));
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        actionService.report(user, reference, command, options), ActionResponse::of);
  }

  /** Records the owner's request for a later due date. */
  @POST
  @Path("more-time")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ONE_NARRATIVE)
  public Response requestTime(JsonRequest json) {
    TenantUser user = user();
    requireAction(user);
    ActionReportCommand command =
        new ActionReportCommand.RequestActionTime(
            action, json.day("until"), json.narrative("reason"));
    CommandOptions options = commandOptions().parse(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        actionService.report(user, reference, command, options), ActionResponse::of);
  }

  private ActionView requireAction(TenantUser user) {
    return found(actionService.view(user, reference, action));
  }
}
