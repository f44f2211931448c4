package org.candour.api.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.api.common.filter.ApiCallerResolver;
import org.candour.api.common.problem.ProblemException;
import org.candour.application.Casework;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** REST endpoint for the blank forms that the policy supplies. */
@Path("partnerships/{partnership}/document-templates")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DocumentTemplatesResource {
  @Inject ApiCallerResolver callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public DocumentTemplatesResponse list() {
    return DocumentTemplatesResponse.of(
        DocumentTemplate.of(callers.caller(partnership).framework()));
  }

  @GET
  @Path("{type}/{form}")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(@PathParam("type") String type, @PathParam("form") String form) {
    return casework
        .documents()
        .template(callers.tenantUser(partnership), Optional.empty(), type, form)
        .map(DownloadResponses::word)
        .orElseThrow(ProblemException::notFound);
  }
}
