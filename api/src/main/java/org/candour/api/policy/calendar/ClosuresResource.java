package org.candour.api.policy.calendar;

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
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint for a partnership's own closure days. Commands are recorded as happening now and
 * accept no command options in the body.
 */
@Path("partnerships/{partnership}/closure-days")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ClosuresResource {
  private static final int NARRATIVES = 64 * 1024;

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  /** Lists closures and upcoming bank holidays. */
  @GET
  public ClosuresResponse list(@PathParam("partnership") String partnership) {
    return casework
        .closures()
        .view(callers.tenantUser(partnership))
        .map(ClosuresResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Closes a day or a period. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response close(
      @PathParam("partnership") String partnership,
      JsonRequest json,
      @Context HttpHeaders headers) {
    return execute(partnership, readCloseCommand(json), json, headers);
  }

  /** Previews the deadlines that closing these days would move. Nothing is stored. */
  @POST
  @Path("preview")
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public Response preview(@PathParam("partnership") String partnership, JsonRequest json) {
    CalendarCommand.CloseDays command = readCloseCommand(json);
    json.validate();
    return OutcomeResponses.withoutETag(
        casework.closures().forecastImpact(callers.tenantUser(partnership), command),
        Response.Status.OK,
        ClosureImpactResponse::of);
  }

  /**
   * Previews the deadlines that would move if the closure's pending change were approved or, if
   * there is none, if the closure were withdrawn.
   */
  @GET
  @Path("{place}/preview")
  @RateLimited(RateLimit.COMPARISON)
  public ClosureImpactResponse previewExisting(
      @PathParam("partnership") String partnership, @PathParam("place") long place) {
    return casework
        .closures()
        .forecastImpact(callers.tenantUser(partnership), place)
        .map(ClosureImpactResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  /** Withdraws a closure. */
  @POST
  @Path("{place}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public Response withdraw(
      @PathParam("partnership") String partnership,
      @PathParam("place") long place,
      JsonRequest json,
      @Context HttpHeaders headers) {
    return execute(
        partnership, new CalendarCommand.OpenDays(place, json.narrative("reason")), json, headers);
  }

  /**
   * Approves or rejects a pending change, identified by the sequence number of the entry that
   * requested it.
   */
  @POST
  @Path("{place}/answer")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(NARRATIVES)
  public Response answerPending(
      @PathParam("partnership") String partnership,
      @PathParam("place") long place,
      JsonRequest json,
      @Context HttpHeaders headers) {
    return execute(
        partnership,
        new CalendarCommand.AnswerDays(
            place, json.flag("agrees"), json.optionalNarrative("reason")),
        json,
        headers);
  }

  private static CalendarCommand.CloseDays readCloseCommand(JsonRequest json) {
    LocalDate from = json.day("from");
    return new CalendarCommand.CloseDays(
        from, json.optionalDay("until").orElse(from), json.text("name"));
  }

  private Response execute(
      String partnership, CalendarCommand command, JsonRequest json, HttpHeaders headers) {
    CommandOptions options = new CommandOptionsParser(headers).idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.withoutETag(
        casework.closures().execute(callers.tenantUser(partnership), command, options),
        Response.Status.OK,
        ClosuresResponse::of);
  }
}
