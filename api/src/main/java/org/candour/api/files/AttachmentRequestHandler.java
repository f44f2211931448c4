package org.candour.api.files;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.candour.api.filter.CommandOptionsParser;
import org.candour.api.filter.OutcomeResponses;
import org.candour.api.json.InvalidRequestException;
import org.candour.api.problem.ProblemException;
import org.candour.application.command.TenantUser;
import org.candour.application.files.AttachmentService;
import org.candour.application.files.AttachmentTarget;
import org.candour.application.files.FileView;
import org.candour.application.files.IncomingFile;
import org.candour.http.BodySizeLimits;
import org.candour.http.FileDownloadResponse;
import org.jspecify.annotations.Nullable;

/** Request handling shared by the case and meeting file endpoints. */
@ApplicationScoped
public class AttachmentRequestHandler {
  /**
   * A body size ceiling above any configured file size limit, so that the rejection can state the
   * configured limit instead.
   */
  public static final int MAX_BODY_BYTES = 1024 * 1024 * 1024;

  @Inject AttachmentService attachments;

  public AttachmentListResponse list(TenantUser who, AttachmentTarget where) {
    return attachments
        .list(who, where)
        .map(
            view ->
                new AttachmentListResponse(
                    view.files().stream().map(AttachmentResponse::of).toList()))
        .orElseThrow(ProblemException::notFound);
  }

  public static IncomingFile parseUpload(
      @Nullable String name, InputStream content, @Nullable String replaces, HttpHeaders headers) {
    if (name == null || name.isBlank()) {
      throw InvalidRequestException.of(
          "name", "Say what the file is called, such as “?name=Report.pdf”.");
    }
    if (replaces != null && !replaces.matches("[1-9][0-9]{0,8}")) {
      throw InvalidRequestException.of(
          "replaces", "“replaces” takes the “place” of the file to be replaced.");
    }
    return new IncomingFile(
        name,
        content,
        Optional.ofNullable(replaces).map(Long::valueOf),
        BodySizeLimits.declaredLength(headers.getHeaderString(HttpHeaders.CONTENT_LENGTH)));
  }

  public Response attach(
      TenantUser who, AttachmentTarget where, IncomingFile sent, HttpHeaders headers, UriInfo here)
      throws IOException {
    return OutcomeResponses.createdWithoutETag(
        attachments.attach(
            who, where, sent, new CommandOptionsParser(headers).idempotencyKeyOnly()),
        here,
        FileView::id,
        AttachmentResponse::of);
  }

  public Response download(TenantUser who, AttachmentTarget where, String file) {
    return attachments
        .open(who, where, file)
        .map(FileDownloadResponse::of)
        .orElseThrow(ProblemException::notFound);
  }
}
