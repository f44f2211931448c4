package org.candour.api.files;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import org.candour.api.edge.ApiCallers;
import org.candour.casework.files.Where;
import org.candour.edge.AtMost;
import org.jspecify.annotations.Nullable;

/** REST endpoint for files attached to a meeting. */
@Path("partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class MeetingFilesResource {
  @Inject ApiCallers callers;
  @Inject FilesDesk desk;

  /** Lists the files, newest first. */
  @GET
  public FilesBody list(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting) {
    return desk.list(callers.in(partnership), new Where.AtMeeting(body, meeting));
  }

  /** Attaches the request body as a file. */
  @POST
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @AtMost(FilesDesk.MOST)
  public Response attach(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      @QueryParam("name") @Nullable String name,
      @QueryParam("replaces") @Nullable String replaces,
      InputStream content,
      @Context HttpHeaders headers,
      @Context UriInfo here)
      throws IOException {
    return desk.attach(
        callers.in(partnership),
        new Where.AtMeeting(body, meeting),
        FilesDesk.sent(name, content, replaces, headers),
        headers,
        here);
  }

  /** Downloads a file. */
  @GET
  @Path("{file}")
  @Produces(MediaType.WILDCARD)
  public Response one(
      @PathParam("partnership") String partnership,
      @PathParam("body") String body,
      @PathParam("meeting") String meeting,
      @PathParam("file") String file) {
    return desk.open(callers.in(partnership), new Where.AtMeeting(body, meeting), file);
  }
}
