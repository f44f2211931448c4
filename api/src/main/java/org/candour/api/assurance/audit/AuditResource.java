package org.candour.api.assurance.audit;

import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.filter.OutcomeResponses;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.assurance.audit.AuditService;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.TenantUser;
import org.candour.http.DownloadResponses;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;

/** REST endpoint for an audit. Agencies are asked and chased through the requests of its step. */
@Path("partnerships/{partnership}/cases/{reference}/audit")
public class AuditResource extends AbstractResource {
  @Inject AuditService auditService;

  @GET
  public AuditResponse read() {
    return AuditResponse.of(found(auditService.view(user(), reference)));
  }

  @GET
  @Path("forms/{agency}/{subject}")
  public AuditFormResponse form(@PathParam("subject") String subject) {
    return AuditFormResponse.of(found(auditService.form(user(), reference, agency, subject)));
  }

  @GET
  @Path("spreadsheet")
  @RateLimited(RateLimit.EXPORT)
  @Produces(MediaType.WILDCARD)
  public Response spreadsheet() {
    return DownloadResponses.workbook(found(auditService.spreadsheet(user(), reference)));
  }

  @POST
  @Path("entries")
  @Consumes(MediaType.APPLICATION_JSON)
  @MaxBodySize(SEVERAL_NARRATIVES)
  public Response write(JsonRequest json) {
    TenantUser user = caller().user();
    AuditCommand command = AuditCommandParser.read(json);
    CommandOptions options = commandOptions().sharing(json);
    json.validate();
    return OutcomeResponses.okWithoutETag(
        auditService.execute(user, reference, command, options), AuditResponse::of);
  }
}
