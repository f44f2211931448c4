package org.candour.api.calendar;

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
import java.time.LocalDate;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/**
 * REST endpoint for a partnership's own closure days. Commands are recorded as happening now and
 * accept no command options in the body.
 */
@Path("partnerships/{partnership}/closure-days")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ClosuresResource {
  private static final int NARRATIVES = 64 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Lists closures and upcoming bank holidays. */
  @GET
  public ClosuresBody list(@PathParam("partnership") String partnership) {
    return casework
        .closures()
        .view(callers.in(partnership))
        .map(ClosuresBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Closes a day or a period. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response close(
      @PathParam("partnership") String partnership, Form form, @Context HttpHeaders headers) {
    return answer(partnership, closing(form), form, headers);
  }

  /** Previews the deadlines that closing these days would move. Nothing is stored. */
  @POST
  @Path("preview")
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.COMPARISON)
  public Response preview(@PathParam("partnership") String partnership, Form form) {
    Command.CloseDays command = closing(form);
    form.done();
    return Settled.plainly(
        casework.closures().foretell(callers.in(partnership), command),
        Response.Status.OK,
        ForetoldBody::of);
  }

  /**
   * Previews the deadlines that would move if the closure's pending change were approved or, if
   * there is none, if the closure were withdrawn.
   */
  @GET
  @Path("{place}/preview")
  @Paced(Pace.COMPARISON)
  public ForetoldBody previewOfOne(
      @PathParam("partnership") String partnership, @PathParam("place") long place) {
    return casework
        .closures()
        .foretell(callers.in(partnership), place)
        .map(ForetoldBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Withdraws a closure. */
  @POST
  @Path("{place}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  @Paced(Pace.COMPARISON)
  public Response open(
      @PathParam("partnership") String partnership,
      @PathParam("place") long place,
      Form form,
      @Context HttpHeaders headers) {
    return answer(
        partnership, new Command.OpenDays(place, form.narrative("reason")), form, headers);
  }

  /**
   * Approves or rejects a pending change, identified by the sequence number of the entry that
   * requested it.
   */
  @POST
  @Path("{place}/answer")
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(NARRATIVES)
  public Response second(
      @PathParam("partnership") String partnership,
      @PathParam("place") long place,
      Form form,
      @Context HttpHeaders headers) {
    return answer(
        partnership,
        new Command.AnswerDays(place, form.yes("agrees"), form.optionalNarrative("reason")),
        form,
        headers);
  }

  private static Command.CloseDays closing(Form form) {
    LocalDate from = form.day("from");
    return new Command.CloseDays(from, form.optionalDay("until").orElse(from), form.text("name"));
  }

  private Response answer(
      String partnership, Command.OnDays command, Form form, HttpHeaders headers) {
    Terms terms = new TermsOf(headers).now();
    form.done();
    return Settled.plainly(
        casework.closures().on(callers.in(partnership), command, terms),
        Response.Status.OK,
        ClosuresBody::of);
  }
}
