package org.candour.api.meetings;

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
import java.util.List;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.Casework;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DutyCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.BodyView;

/** REST endpoint for viewing duties outside any review and recording their completion. */
@Path("partnerships/{partnership}/duties")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DutiesResource {
  private static final OutcomeResponses<BodyView> RESPONSES =
      new OutcomeResponses<>(BodyResponse::of, BodyView::tag);

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Lists all such duties. */
  @GET
  public Duties list(@PathParam("partnership") String partnership) {
    TenantUser user = callers.caller(partnership).who();
    return new Duties(
        casework.duties().all(user).stream()
            .flatMap(view -> StandingDutyResponse.all(view).stream())
            .toList());
  }

  /** Executes the duty command selected by {@code do}. */
  @POST
  @Path("{duty}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response record(
      @PathParam("partnership") String partnership,
      @PathParam("duty") String duty,
      JsonRequest json,
      @Context HttpHeaders headers) {
    TenantUser user = callers.tenantUser(partnership);
    Command command = MeetingCommandParser.duty(json, duty);
    CommandOptions options = new CommandOptionsParser(headers).parse(json);
    json.validate();
    if (command instanceof ErasureCommand.Erase erases) {
      return RESPONSES.toResponse(casework.duties().erase(user, duty, erases, options));
    }
    return RESPONSES.toResponse(
        command instanceof DutyCommand.TakeBackDuty takesBack
            ? casework.duties().withdraw(user, takesBack, options)
            : casework.duties().recordDone(user, (DutyCommand.DoDuty) command, options));
  }

  /** The duties, ordered by the body they belong to. */
  public record Duties(List<StandingDutyResponse> duties) implements JsonResponse {}
}
