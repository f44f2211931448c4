package org.candour.web.reviews.documents;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.http.DownloadResponses;
import org.candour.http.Heavy;
import org.candour.web.common.AbstractController;
import org.jspecify.annotations.Nullable;

/** Downloads a blank form. */
@Path("p/{partnership}/document-templates/{type}/{form}")
public class DocumentTemplateDownload extends AbstractController {
  @Inject DocumentService documentService;

  @GET
  @Heavy
  public Response word(
      @PathParam("type") String type,
      @PathParam("form") String form,
      @QueryParam("version") @Nullable Integer version,
      @QueryParam("called") @Nullable String called) {
    return DownloadResponses.word(
        found(
            documentService.template(
                user(),
                Optional.ofNullable(version),
                type,
                form,
                Optional.ofNullable(called).filter(name -> !name.isEmpty()))));
  }
}
