package org.candour.api.cases.files;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint for the papers of an item of ordinary business. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/business/{businessItem}/papers")
public class ItemPapersResource extends AbstractFilesResource {

  @PathParam("businessItem")
  String item = "";

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.AtMeeting(body, meeting, Optional.of(item));
  }

  /** Attaches the request body as a file. */
  @POST
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response attach(
      @QueryParam("name") @Nullable String name,
      @QueryParam("replaces") @Nullable String replaces,
      @QueryParam("matchReason") @Nullable String matchReason,
      InputStream content,
      @Context UriInfo here)
      throws IOException {
    return upload(target(), name, replaces, matchReason, content, here);
  }
}
