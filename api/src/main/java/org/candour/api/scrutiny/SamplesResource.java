package org.candour.api.scrutiny;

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
import jakarta.ws.rs.core.UriInfo;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * REST endpoint for audit samples of a partnership's cases, available to users who scrutinise or
 * administer it.
 */
@Path("partnerships/{partnership}/scrutiny/samples")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class SamplesResource {
  @Inject ApiCallers callers;
  @Inject Casework casework;

  /** Lists the samples, newest first. */
  @GET
  public SampleBody.All list(@PathParam("partnership") String partnership) {
    return new SampleBody.All(
        casework.scrutiny().samples(callers.in(partnership)).orElseThrow(Stopped::notFound).stream()
            .map(SampleBody.Row::of)
            .toList());
  }

  /**
   * Draws a sample, as the scrutineer. It is recorded as happening now and accepts no command
   * options in the body.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.COMPARISON)
  public Response draw(
      @PathParam("partnership") String partnership,
      Form form,
      @Context HttpHeaders headers,
      @Context UriInfo here) {
    Command.DrawSample command =
        new Command.DrawSample(
            new SamplingFrame(form.day("from"), form.day("to"), form.optionalText("concept")),
            form.number("size"),
            form.text("seed"));
    Terms terms = new TermsOf(headers).now();
    form.done();
    return Settled.made(
        casework.scrutiny().draw(callers.in(partnership), command, terms),
        here,
        view -> Long.toString(view.row().place()),
        SampleBody::of);
  }

  /** Returns a sample with the result of repeating the draw. */
  @GET
  @Path("{place}")
  @Paced(Pace.COMPARISON)
  public SampleBody one(
      @PathParam("partnership") String partnership, @PathParam("place") long place) {
    return casework
        .scrutiny()
        .sample(callers.in(partnership), place)
        .map(SampleBody::of)
        .orElseThrow(Stopped::notFound);
  }
}
