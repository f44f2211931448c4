package org.candour.web.files;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.io.InputStream;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.AttachmentTarget;
import org.candour.http.FileDownloadResponse;
import org.candour.web.common.PageCallerResolver;
import org.jspecify.annotations.Nullable;

/**
 * Uploads and downloads the files of a case. It renders no page, so it is not an MVC controller.
 */
@Path("p/{partnership}/cases/{reference}/files")
@RequestScoped
public class CaseFileTransfer {
  @Inject AttachmentService attachments;
  @Inject FileUploadHandler sent;

  /** Attaches the uploaded files to the case or to one of its steps or actions. */
  @POST
  public Response attach(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable MediaType type,
      InputStream form,
      @Context SecurityContext security)
      throws IOException {
    return sent.handle(
        PageCallerResolver.tenantUser(partnership, security),
        type,
        form,
        to -> AttachmentTargetOptions.parse(reference, to));
  }

  @GET
  @Path("{file}")
  public Response download(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("file") String file,
      @Context SecurityContext security) {
    return attachments
        .open(
            PageCallerResolver.tenantUser(partnership, security),
            new AttachmentTarget.InCase(reference),
            file)
        .map(FileDownloadResponse::of)
        .orElseThrow(NotFoundException::new);
  }
}
