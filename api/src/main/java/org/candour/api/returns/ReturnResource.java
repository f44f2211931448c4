package org.candour.api.returns;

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
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.returns.ReturnView;
import org.candour.edge.AtMost;

/** REST endpoint for an agency's return in one step, available to that agency's staff. */
@Path("partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ReturnResource {
  /** Body size limit in bytes. A chronology may have thousands of entries. */
  private static final int WHOLE = 4 * 1024 * 1024;

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @PathParam("agency")
  String agency = "";

  /** Returns the current draft or submitted return. */
  @GET
  public ReturnBody read() {
    return ReturnBody.of(now(callers.in(partnership)));
  }

  /** Executes the command selected by {@code do}, such as save, send or withdraw. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(WHOLE)
  public Response write(Form form, @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    ReturnView before = now(who);
    Command.OnReturn command = ReturnForms.read(form, before.at(), before.inCase().framework());
    Terms terms = new TermsOf(headers).in(form);
    form.done();
    return new Settled<ReturnView>(ReturnBody::of, view -> view.inCase().tag())
        .answer(seen(who, casework.returns().on(who, reference, command, terms)));
  }

  private ReturnView now(Who who) {
    return casework
        .returns()
        .view(who, new ReturnAt(reference, review, step, agency))
        .orElseThrow(Stopped::notFound);
  }

  /** Converts the outcome to one carrying the return's current state. */
  private Outcome<ReturnView> seen(Who who, Outcome<ReturnAt> outcome) {
    if (outcome instanceof Outcome.Done<ReturnAt>) {
      return new Outcome.Done<>(now(who));
    }
    if (outcome instanceof Outcome.Refused<ReturnAt> refused) {
      return new Outcome.Refused<>(refused.reasons());
    }
    if (outcome instanceof Outcome.Changed<ReturnAt>) {
      return new Outcome.Changed<>(now(who));
    }
    return outcome instanceof Outcome.KeyReused<ReturnAt>
        ? new Outcome.KeyReused<>()
        : new Outcome.NotFound<>("return");
  }
}
