package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.candour.http.BodySizeLimits;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.UploadedFormFile;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the file from a multipart form and passes on the other fields as a URL-encoded form.
 * Runs after authentication and before the CSRF check. An oversized file is dropped and flagged, so
 * that the page can show its own error.
 */
@Provider
@Priority(MultipartFormFilter.BEFORE_CSRF_CHECK)
public class MultipartFormFilter implements ContainerRequestFilter {
  static final int BEFORE_CSRF_CHECK = Priorities.HEADER_DECORATOR - 100;

  private static final int DEFAULT_MAX_BYTES = 64 * 1024;

  @Context @Nullable ResourceInfo resource;

  @Override
  public void filter(ContainerRequestContext request) {
    MediaType type = request.getMediaType();
    if (!takesFile() || type == null || !type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE)) {
      return; // the CSRF check rejects multipart forms at other endpoints
    }
    SingleFileMultipartForm sent = read(request, type.getParameters().getOrDefault("boundary", ""));
    sent.file().ifPresent(file -> request.setProperty(UploadedFormFile.OF_REQUEST, file));
    request.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_FORM_URLENCODED);
    request.setEntityStream(
        new ByteArrayInputStream(sent.form().getBytes(StandardCharsets.US_ASCII)));
  }

  private SingleFileMultipartForm read(ContainerRequestContext request, String boundary) {
    try {
      return SingleFileMultipartForm.of(
          request.getEntityStream(), boundary, BodySizeLimits.limit(resource, DEFAULT_MAX_BYTES));
    } catch (IOException noForm) {
      throw new BadRequestException(noForm);
    }
  }

  private boolean takesFile() {
    return resource != null
        && resource.getResourceMethod() != null
        && resource.getResourceMethod().isAnnotationPresent(AcceptsFileUpload.class);
  }
}
