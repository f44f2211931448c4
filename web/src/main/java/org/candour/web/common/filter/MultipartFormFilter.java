package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.candour.http.BodySizeLimits;
import org.candour.http.MultipartReader;
import org.candour.web.common.AcceptsFileUpload;
import org.candour.web.common.UploadedFormFile;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the files from a multipart form and passes on the other fields as a URL-encoded form.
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
    AcceptsFileUpload accepted =
        resource == null || resource.getResourceMethod() == null
            ? null
            : resource.getResourceMethod().getAnnotation(AcceptsFileUpload.class);
    if (accepted == null
        || type == null
        || !type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE)) {
      return; // the CSRF check rejects multipart forms at other endpoints
    }
    boolean hasAnswers = accepted.besideAnswers() > 0;
    MultipartForm sent =
        read(
            request,
            type.getParameters().getOrDefault("boundary", ""),
            hasAnswers
                ? accepted.besideAnswers()
                : BodySizeLimits.limit(resource, DEFAULT_MAX_BYTES));
    byte[] form = sent.form().getBytes(StandardCharsets.US_ASCII);
    request.setProperty(UploadedFormFile.OF_REQUEST, new UploadedFormFile.Selected(sent.files()));
    request.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_FORM_URLENCODED);
    request.setEntityStream(new ByteArrayInputStream(form));
    if (hasAnswers) {
      request.setProperty(FormBodyFilter.SENT, form);
    }
  }

  private static MultipartForm read(
      ContainerRequestContext request, String boundary, int maxFileBytes) {
    try {
      return MultipartForm.of(request.getEntityStream(), boundary, maxFileBytes);
    } catch (MultipartReader.FormTooLargeException tooLarge) {
      throw new ClientErrorException(Response.Status.REQUEST_ENTITY_TOO_LARGE, tooLarge);
    } catch (IOException noForm) {
      throw new BadRequestException(noForm);
    }
  }
}
