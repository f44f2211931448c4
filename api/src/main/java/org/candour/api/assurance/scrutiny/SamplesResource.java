package org.candour.api.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.assurance.scrutiny.ScrutinyService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SamplingCommand;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/**
 * REST endpoint for audit samples of a partnership's cases, available to users who scrutinise or
 * administer it.
 */
@Path("partnerships/{partnership}/scrutiny/samples")
public class SamplesResource extends AbstractResource {
  @Inject ScrutinyService scrutinyService;

  /** Lists the samples, newest first. */
  @GET
  public SampleResponse.All list() {
    return new SampleResponse.All(
        found(scrutinyService.samples(user())).stream().map(SampleResponse.Row::of).toList());
  }

  /**
   * Draws a sample, as the scrutineer. It is recorded as happening now and accepts no command
   * options in the body.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @RateLimited(RateLimit.COMPARISON)
  public Response draw(JsonRequest json, @Context UriInfo here) {
    SamplingCommand.DrawSample command =
        new SamplingCommand.DrawSample(
            new SamplingFrame(json.day("from"), json.day("to"), json.optionalText("concept")),
            json.number("size"),
            json.text("seed"));
    CommandOptions options = commandOptions().idempotencyKeyOnly();
    json.validate();
    return OutcomeResponses.createdWithoutETag(
        scrutinyService.draw(user(), command, options),
        here,
        view -> Long.toString(view.row().sequence()),
        SampleResponse::of);
  }

  /** Returns a sample with the result of repeating the draw. */
  @GET
  @Path("{place}")
  @RateLimited(RateLimit.COMPARISON)
  public SampleResponse get(@PathParam("place") long sequence) {
    return SampleResponse.of(found(scrutinyService.sample(user(), sequence)));
  }
}
