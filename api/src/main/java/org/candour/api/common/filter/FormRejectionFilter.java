package org.candour.api.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;

/**
 * Rejects URL-encoded forms with 415 before anything parses them. No API endpoint accepts one, and
 * the form handling installed for the pages would also run here and fail on a malformed escape.
 */
@Provider
@PreMatching
@Priority(1)
public class FormRejectionFilter implements ContainerRequestFilter {
  @Override
  public void filter(ContainerRequestContext request) {
    MediaType type = request.getMediaType();
    if (type != null && type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
      throw new NotSupportedException();
    }
  }
}
