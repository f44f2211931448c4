package org.candour.api.imports;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.filter.ApiCallerResolver;
import org.candour.api.filter.OutcomeResponses;
import org.candour.api.json.JsonRequest;
import org.candour.api.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.command.TenantUser;
import org.candour.application.history.HistoryContents;
import org.candour.application.imports.ImportSource;
import org.candour.application.imports.TableImport;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint that imports past reviews, findings, recommendations or action plans. */
@Path("partnerships/{partnership}/history/import/{contents}")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class HistoryImportResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response run(
      @PathParam("partnership") String partnership,
      @PathParam("contents") String contents,
      JsonRequest json) {
    TenantUser user = callers.tenantUser(partnership);
    TableImport importer =
        HistoryContents.of(contents)
            .flatMap(known -> casework.history().importer(user, known))
            .orElseThrow(ProblemException::notFound);
    return OutcomeResponses.withoutETag(
        ImportRequest.read(json).run(importer), Response.Status.OK, ImportResponse::of);
  }
}
