package org.candour.api.policy;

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
import java.util.Map;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.policy.VersionView;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/** REST endpoint for proposed versions and their approval by a second person. */
@Path("partnerships/{partnership}/proposals")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class ProposalsResource {
  private static final int LONGEST = 1024 * 1024;

  /** Body size limit: two documents, allowing two bytes per character for JSON escaping. */
  private static final int BOTH = 4 * LONGEST;

  private static final Map<String, Boolean> ANSWERS = Map.of("approve", true, "return", false);

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /**
   * Submits externally maintained policy text for approval. A refused submission leaves no draft
   * behind.
   */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @AtMost(BOTH)
  @Paced(Pace.TRIAL)
  public Response propose(Form form, @Context HttpHeaders headers) {
    Command.ProposeText proposed =
        new Command.ProposeText(
            form.longText("text", LONGEST),
            form.optionalLongText("examples", LONGEST),
            form.day("inForceFrom"),
            form.narrative("summary"),
            form.yes("undoes"));
    form.done();
    return VersionBody.answered(
        casework.versions(), callers.in(partnership), proposed, new TermsOf(headers).now());
  }

  /** Returns a version submitted for approval. */
  @GET
  @Path("{version}")
  public VersionBody proposal(@PathParam("version") String version) {
    return VersionBody.of(found(version), casework.versions(), callers.in(partnership));
  }

  /** Approves exactly the text with the given hash, or returns it with a reason. */
  @POST
  @Path("{version}/answer")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response answer(
      @PathParam("version") String version, Form form, @Context HttpHeaders headers) {
    boolean approve = form.oneOf("answer", ANSWERS, false);
    String text = form.text("sha256");
    String reason = approve ? "" : form.narrative("reason");
    form.done();
    int number = found(version).version();
    return VersionBody.answered(
        casework.versions(),
        callers.in(partnership),
        approve
            ? new Command.ApproveVersion(number, text)
            : new Command.ReturnVersion(number, text, reason),
        new TermsOf(headers).now());
  }

  private VersionView found(String version) {
    return VersionBody.found(casework.versions().all(callers.in(partnership)), version);
  }
}
