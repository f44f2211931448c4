package org.candour.api.people.organisations;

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
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportSource;
import org.candour.application.common.imports.TableImport;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;

/** REST endpoint that imports organisations and their contacts. */
@Path("partnerships/{partnership}/organisations/import")
public class DirectoryImportResource extends AbstractResource {
  @Inject OrganisationService organisationService;
  @Inject EmailAvailability email;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(ImportSource.MAX_REQUEST_BYTES)
  @Heavy
  public Response run(JsonRequest json) {
    TenantUser user = user();
    boolean handOver = !email.hasServer();
    TableImport importer = found(organisationService.importer(user, handOver));
    return OutcomeResponses.okWithoutETag(
        ImportRequest.read(json, commandOptions().strictness()).run(importer), ImportResponse::of);
  }
}
