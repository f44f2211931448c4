package org.candour.api.cases.notes;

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
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.cases.notes.shared.SharedNote;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.http.MaxBodySize;

/** REST endpoint for the notes that the full readers of a case share. */
@Path("partnerships/{partnership}/cases/{reference}/shared-notes")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class SharedNotesResource {

  private static final int MAX_BODY_BYTES = 128 * 1024;

  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public SharedNotesResponse list() {
    return casework
        .cases()
        .view(callers.tenantUser(partnership), reference)
        .filter(SharedNote::areVisible)
        .map(SharedNotesResponse::of)
        .orElseThrow(ProblemException::notFound);
  }

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response add(JsonRequest json, @Context HttpHeaders headers) {
    TenantUser user = callers.caller(partnership).who();
    NoteCommand.AddCaseNote command = new NoteCommand.AddCaseNote(json.narrative("text"));
    CommandOptions options = new CommandOptionsParser(headers).sharing(json);
    json.validate();
    return OutcomeResponses.withoutETag(
        casework.sharedNotes().add(user, reference, command, options),
        Response.Status.OK,
        SharedNotesResponse::of);
  }
}
