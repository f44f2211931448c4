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
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.BodyView;

/** REST endpoint for viewing duties outside any review and recording their completion. */
@Path("partnerships/{partnership}/duties")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DutiesResource {
  private static final Settled<BodyView> SETTLED = new Settled<>(BodyBody::of, BodyView::tag);

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Lists all such duties. */
  @GET
  public Duties list(@PathParam("partnership") String partnership) {
    Who who = callers.caller(partnership).who();
    return new Duties(
        casework.duties().all(who).stream()
            .flatMap(view -> StandingDutyBody.all(view).stream())
            .toList());
  }

  /** Executes the duty command selected by {@code do}. */
  @POST
  @Path("{duty}/entries")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response record(
      @PathParam("partnership") String partnership,
      @PathParam("duty") String duty,
      Form form,
      @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    Command command = MeetingForms.duty(form, duty);
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    if (command instanceof Command.Erase erases) {
      return SETTLED.answer(casework.duties().erased(who, duty, erases, terms));
    }
    return SETTLED.answer(
        command instanceof Command.TakeBackDuty takesBack
            ? casework.duties().takenBack(who, takesBack, terms)
            : casework.duties().done(who, (Command.DoDuty) command, terms));
  }

  /** The duties, ordered by the body they belong to. */
  public record Duties(List<StandingDutyBody> duties) implements JsonBody {}
}
