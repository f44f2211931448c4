package org.candour.api.cases.files;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.http.MaxBodySize;
import org.jspecify.annotations.Nullable;

/** REST endpoint for files attached to a case or its steps. */
@Path("partnerships/{partnership}/cases/{reference}/files")
public class CaseFilesResource extends AbstractFilesResource {

  @Override
  AttachmentTarget target() {
    return new AttachmentTarget.InCase(reference);
  }

  /** Attaches the request body as a file to the case or one of its steps. */
  @POST
  @Consumes(MediaType.APPLICATION_OCTET_STREAM)
  @MaxBodySize(MAX_BODY_BYTES)
  public Response attach(
      @QueryParam("name") @Nullable String name,
      @QueryParam("review") @Nullable String review,
      @QueryParam("step") @Nullable String step,
      @QueryParam("agency") @Nullable String agency,
      @QueryParam("document") @Nullable String document,
      @QueryParam("replaces") @Nullable String replaces,
      @QueryParam("matchReason") @Nullable String matchReason,
      InputStream content,
      @Context UriInfo here)
      throws IOException {
    AttachmentTarget target =
        new AttachmentTarget.InCase(
            reference,
            stepKey(review, step),
            Optional.ofNullable(agency),
            Optional.ofNullable(document));
    return upload(target, name, replaces, matchReason, content, here);
  }

  private static Optional<ReviewStepKey> stepKey(@Nullable String review, @Nullable String step) {
    if (review == null && step == null) {
      return Optional.empty();
    }
    if (review == null || step == null) {
      throw InvalidRequestException.of(
          review == null ? "review" : "step",
          "Send both “review” and “step”, or neither to attach the file to the case as a"
              + " whole.");
    }
    return Optional.of(new ReviewStepKey(review, step));
  }
}
