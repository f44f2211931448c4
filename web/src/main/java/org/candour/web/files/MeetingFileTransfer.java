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
 * Uploads and downloads the files of a meeting. It renders no page, so it is not an MVC controller.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/files")
@RequestScoped
public class MeetingFileTransfer {
  @Inject AttachmentService attachments;
  @Inject FileUploadHandler sent;

  /** Attaches the uploaded files to the meeting. */
  @POST
  public Response attach(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable MediaType type,
      InputStream form,
      @Context SecurityContext security)
      throws IOException {
    return sent.handle(
        PageCallerResolver.tenantUser(partnership, security),
        type,
        form,
        to -> new AttachmentTarget.AtMeeting(body, meeting));
  }

  @GET
  @Path("{file}")
  public Response download(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      @PathParam("file") String file,
      @Context SecurityContext security) {
    return attachments
        .open(
            PageCallerResolver.tenantUser(partnership, security),
            new AttachmentTarget.AtMeeting(body, meeting),
            file)
        .map(FileDownloadResponse::of)
        .orElseThrow(NotFoundException::new);
  }
}
