package org.candour.api.reviews.documents;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.filter.AbstractResource;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentTemplate;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;

/** REST endpoint for the blank forms that the policy supplies. */
@Path("partnerships/{partnership}/document-templates")
public class DocumentTemplatesResource extends AbstractResource {
  @Inject DocumentService documentService;

  @GET
  public DocumentTemplatesResponse list() {
    return DocumentTemplatesResponse.of(DocumentTemplate.of(caller().framework()));
  }

  @GET
  @Path("{type}/{form}")
  @Produces(MediaType.WILDCARD)
  @Heavy
  public Response word(@PathParam("type") String type, @PathParam("form") String form) {
    return DownloadResponses.word(
        found(documentService.template(user(), Optional.empty(), type, form)));
  }

  /** The blank forms that the policy in force supplies. */
  public record DocumentTemplatesResponse(List<TemplateResponse> templates)
      implements JsonResponse {
    /** One template. */
    public record TemplateResponse(String type, String form, String name, List<String> headings) {}

    static DocumentTemplatesResponse of(List<DocumentTemplate> templates) {
      return new DocumentTemplatesResponse(
          templates.stream()
              .map(
                  template ->
                      new TemplateResponse(
                          template.type(), template.id(), template.name(), template.headings()))
              .toList());
    }
  }
}
