package org.candour.api.policy.calendar;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CalendarCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.policy.calendar.ClosureService;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint for a partnership's own closure days. Commands are recorded as happening now and
 * accept no command options in the body.
 */
@Path("partnerships/{partnership}/closure-days")
public class ClosuresResource extends AbstractResource {
  private static final int NARRATIVES = 64 * 1024;

  @Inject ClosureService closureService;

  /** Lists closures and upcoming bank holidays. */
  @GET
  public ClosuresResponse list() {
    return ClosuresResponse.of(found(closureService.view(user())));
  }

  /** Closes a day or a period. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public Response close(JsonRequest json) {
    return execute(readCloseCommand(json), json);
  }

  /** Previews the deadlines that closing these days would move. Nothing is stored. */
  @POST
  @Path("preview")
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public Response preview(JsonRequest json) {
    CalendarCommand.CloseDays command = readCloseCommand(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        closureService.forecastImpact(user(), command), ClosureImpactResponse::of);
  }

  /**
   * Previews the deadlines that would move if the closure's pending change were approved or, if
   * there is none, if the closure were withdrawn.
   */
  @GET
  @Path("{place}/preview")
  @RateLimited(RateLimit.COMPARISON)
  public ClosureImpactResponse previewExisting(@PathParam("place") long sequence) {
    return ClosureImpactResponse.of(found(closureService.forecastImpact(user(), sequence)));
  }

  /** Withdraws a closure. */
  @POST
  @Path("{place}/withdrawal")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public Response withdraw(@PathParam("place") long sequence, JsonRequest json) {
    return execute(new CalendarCommand.ReopenDays(sequence, json.narrative("reason")), json);
  }

  /**
   * Approves or rejects a pending change, identified by the sequence number of the entry that
   * requested it.
   */
  @POST
  @Path("{place}/answer")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(NARRATIVES)
  @RateLimited(RateLimit.COMPARISON)
  public Response answerPending(@PathParam("place") long sequence, JsonRequest json) {
    return execute(
        new CalendarCommand.DecideCalendarChange(
            sequence, json.flag("agrees"), json.optionalNarrative("reason")),
        json);
  }

  private static CalendarCommand.CloseDays readCloseCommand(JsonRequest json) {
    LocalDate from = json.day("from");
    return new CalendarCommand.CloseDays(
        from, json.optionalDay("until").orElse(from), json.text("name"));
  }

  private Response execute(CalendarCommand command, JsonRequest json) {
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.okWithoutETag(
        closureService.execute(user(), command, options), ClosuresResponse::of);
  }
}
