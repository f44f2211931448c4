package org.candour.api.sandbox;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Problems;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.Caller;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.operating.sandbox.SandboxState;
import org.candour.operating.sandbox.Sandboxing;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * REST endpoint for managing a partnership's sandbox, under the same rules as the pages. Work
 * inside the sandbox uses the normal endpoints with the sandbox's ID.
 */
@Path("partnerships/{partnership}/sandbox")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class SandboxResource {
  private static final int WEEK = 7;

  @Inject ApiCallers callers;
  @Inject Sandboxing sandboxing;

  @PathParam("partnership")
  String partnership = "";

  /** Returns the open sandbox as the caller sees it. */
  @GET
  public SandboxBody show() {
    return SandboxBody.of(open());
  }

  /** Opens a new sandbox using a draft's latest revision or, by default, the policy in force. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.REFERRAL)
  public Response begin(Form form) {
    Caller caller = callers.caller(partnership);
    Optional<String> draft = form.optionalText("draft");
    form.done();
    Outcome<PartnershipId> begun =
        draft.map(id -> sandboxing.begin(caller, id)).orElseGet(() -> sandboxing.begin(caller));
    return Settled.plainly(begun, Response.Status.CREATED, sandbox -> show());
  }

  /** Closes the sandbox to all users. */
  @POST
  @Path("closing")
  public Closed close() {
    if (!sandboxing.close(callers.caller(partnership))) {
      throw Stopped.notFound();
    }
    return new Closed(true);
  }

  /** Advances the sandbox's clock. */
  @POST
  @Path("clock")
  @Consumes(MediaType.APPLICATION_JSON)
  public SandboxBody forward(Form form) {
    SandboxState state = open();
    Map<String, Consumer<SandboxState>> ways =
        Map.of(
            "day", its -> sandboxing.forward(its.sandbox(), 1),
            "week", its -> sandboxing.forward(its.sandbox(), WEEK),
            "next-due", sandboxing::toTheNextDue);
    Consumer<SandboxState> way = form.oneOf("forward", ways, its -> {});
    form.done();
    way.accept(state);
    return show();
  }

  /** Changes the person the caller is impersonating. */
  @POST
  @Path("part")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response play(Form form) {
    SandboxState state = open();
    PersonId plays = form.person("plays");
    form.done();
    return sandboxing.play(state.sandbox(), callers.person(), plays)
        ? Response.ok(show()).build()
        : Problems.answer(Problems.refused(List.of(nobody()))).build();
  }

  private static Reason nobody() {
    return Reason.input("plays", "The sandbox has nobody of this id.")
        .toMend("Choose from its “people”.");
  }

  /** Confirms that the sandbox was closed. */
  public record Closed(boolean closed) implements JsonBody {}

  private SandboxState open() {
    return sandboxing
        .of(callers.caller(partnership).who().partnership())
        .flatMap(its -> sandboxing.enter(its.sandbox(), callers.person()))
        .orElseThrow(Stopped::notFound);
  }
}
