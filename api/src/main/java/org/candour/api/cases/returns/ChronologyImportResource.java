package org.candour.api.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.imports.ImportRequest;
import org.candour.api.common.imports.ImportResponse;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnService;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint that imports entries into the chronology of a draft return. */
@Path(
    "partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}/chronology/import")
public class ChronologyImportResource extends AbstractResource {
  @Inject ReturnService returnService;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response run(JsonRequest json) {
    TenantUser user = user();
    TableImport importer =
        returnService
            .view(user, new ReturnLocator(reference, review, step, agency))
            .flatMap(view -> returnService.chronologyImporter(user, view))
            .orElseThrow(ProblemException::notFound);
    return OutcomeResponses.okWithoutETag(
        ImportRequest.read(json, commandOptions().strictness()).run(importer), ImportResponse::of);
  }
}
