package org.candour.web.common.savedforms;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;

/**
 * Replays a saved form as a POST whenever the preview URL issued by {@link PreviewRedirectFilter}
 * is requested. If the saved form has expired, the request stays a GET and shows the empty form.
 */
@Provider
@PreMatching
public class PreviewReplayFilter implements ContainerRequestFilter {
  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject SavedForms savedForms;

  @Override
  public void filter(ContainerRequestContext request) {
    if (!request.getMethod().equals(HttpMethod.GET)) {
      return;
    }
    savedForms
        .previewBody(http)
        .ifPresent(
            form -> {
              request.setMethod(HttpMethod.POST);
              request
                  .getHeaders()
                  .putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_FORM_URLENCODED);
              request.setEntityStream(new ByteArrayInputStream(form));
            });
  }
}
