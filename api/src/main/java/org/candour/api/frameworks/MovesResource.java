package org.candour.api.frameworks;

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
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.moves.TrialService;
import org.candour.casework.policy.VersionView;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.proof.Octets;

/**
 * REST endpoint for dry runs of a published version against open cases, and for migrating cases to
 * it.
 */
@Path("partnerships/{partnership}/frameworks")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MovesResource {
  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,8}");

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("version")
  String version = "";

  private Who who() {
    return callers.in(partnership);
  }

  private int number() {
    return Optional.of(version)
        .filter(its -> NUMBER.matcher(its).matches())
        .map(Integer::parseInt)
        .orElseThrow(Stopped::notFound);
  }

  /** Starts a dry run on all open cases. */
  @POST
  @Path("{version}/cases")
  @Paced(Pace.TRIAL)
  public Response begin() {
    return Response.accepted(
            RunningCasesBody.of(
                casework
                    .versions()
                    .one(who(), number())
                    .flatMap(VersionView::policy)
                    .flatMap(
                        its ->
                            casework
                                .trials()
                                .begin(
                                    who(), TrialService.version(number()), Octets.utf8(its.text())))
                    .orElseThrow(Stopped::notFound)))
        .build();
  }

  /** Returns the dry run's progress and findings. */
  @GET
  @Path("{version}/cases")
  public RunningCasesBody tried() {
    return casework
        .trials()
        .view(who(), TrialService.version(number()))
        .map(RunningCasesBody::of)
        .orElseThrow(Stopped::notFound);
  }

  /** Stops the dry run, keeping its findings so far. */
  @POST
  @Path("{version}/cases/stop")
  public RunningCasesBody stop() {
    casework.trials().stop(who(), TrialService.version(number()));
    return tried();
  }

  /** Starts migrating the named cases or, if none are named, all eligible cases. */
  @POST
  @Path("{version}/moves")
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.TRIAL)
  public Response move(Form form, @Context HttpHeaders headers) {
    Command.MoveCases command = new Command.MoveCases(number(), List.copyOf(form.texts("cases")));
    Terms terms = new TermsOf(headers).now();
    form.done();
    return Settled.plainly(
        casework.moves().begin(who(), command, terms), Response.Status.ACCEPTED, MovesBody::of);
  }

  /** Returns the migration's progress and the cases that could not be migrated. */
  @GET
  @Path("{version}/moves")
  public MovesBody moved() {
    Caller caller = callers.caller(partnership);
    int asked = number();
    boolean published =
        casework.partnerships().frameworks(caller.who()).stream()
            .anyMatch(its -> its.version() == asked);
    if (!published || !(caller.runs() || caller.scrutinises())) {
      throw Stopped.notFound();
    }
    return casework
        .moves()
        .view(caller.who(), asked)
        .map(MovesBody::of)
        .orElseGet(() -> MovesBody.none(asked));
  }

  /** Stops the migration. Cases still queued keep their current version. */
  @POST
  @Path("{version}/moves/stop")
  public MovesBody leave() {
    casework.moves().stop(who(), number());
    return moved();
  }
}
