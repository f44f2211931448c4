package org.candour.api.reporting.history;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.imports.ImportRequest;
import org.candour.api.common.imports.ImportResponse;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.application.reporting.history.HistoryContents;
import org.candour.application.reporting.history.HistoryService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint that imports past reviews, findings, recommendations or action plans. */
@Path("partnerships/{partnership}/history/import/{contents}")
public class HistoryImportResource extends AbstractResource {
  @Inject HistoryService historyService;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response run(@PathParam("contents") String contents, JsonRequest json) {
    TenantUser user = user();
    TableImport importer =
        found(HistoryContents.of(contents).flatMap(known -> historyService.importer(user, known)));
    Optional<String> matchReason = json.optionalNarrative("matchReason");
    return OutcomeResponses.okWithoutETag(
        ImportRequest.read(json, commandOptions().strictness()).run(importer, matchReason),
        ImportResponse::of);
  }
}
