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
import java.util.Optional;
import org.candour.api.edge.ApiCallers;
import org.candour.api.json.BadInput;
import org.candour.casework.files.Where;
import org.candour.edge.AtMost;
import org.candour.journal.StepOf;
import org.jspecify.annotations.Nullable;

/** REST endpoint for files attached to a case or its steps. */
@Path("partnerships/{partnership}/cases/{reference}/files")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class CaseFilesResource {
  @Inject ApiCallers callers;
  @Inject FilesDesk desk;

  /** Lists the files visible to the caller, newest first. */
  @GET
  public FilesBody list(
      @PathParam("partnership") String partnership, @PathParam("reference") String reference) {
    return desk.list(callers.in(partnership), new Where.InCase(reference));
  }

  /** Attaches the request body as a file to the case or one of its steps. */
  @POST
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @AtMost(FilesDesk.MOST)
  public Response attach(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @QueryParam("name") @Nullable String name,
      @QueryParam("review") @Nullable String review,
      @QueryParam("step") @Nullable String step,
      @QueryParam("agency") @Nullable String agency,
      @QueryParam("replaces") @Nullable String replaces,
      InputStream content,
      @Context HttpHeaders headers,
      @Context UriInfo here)
      throws IOException {
    Where where = new Where.InCase(reference, of(review, step), Optional.ofNullable(agency));
    return desk.attach(
        callers.in(partnership),
        where,
        FilesDesk.sent(name, content, replaces, headers),
        headers,
        here);
  }

  private static Optional<StepOf> of(@Nullable String review, @Nullable String step) {
    if (review == null && step == null) {
      return Optional.empty();
    }
    if (review == null || step == null) {
      throw BadInput.of(
          review == null ? "review" : "step",
          "A file belongs to a step of a review: send both, or neither for the case as a whole.");
    }
    return Optional.of(new StepOf(review, step));
  }

  /** Downloads a file. */
  @GET
  @Path("{file}")
  @Produces(MediaType.WILDCARD)
  public Response one(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @PathParam("file") String file) {
    return desk.open(callers.in(partnership), new Where.InCase(reference), file);
  }
}
