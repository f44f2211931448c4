package org.candour.api.cases.files;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** Base REST endpoint for the files of a meeting or of one of its items. */
public abstract class AbstractMeetingFilesResource extends AbstractFilesResource {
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
