package org.candour.http;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link Admission} to every Jakarta REST resource. Static files and health checks are not
 * such resources, so they never queue.
 *
 * <p>The slot is released before the body is sent, so a slow client or a download does not hold it.
 */
@Provider
@Priority(2) // before any filter that uses the database, and last for the response
public class AdmissionFilter implements ContainerRequestFilter, ContainerResponseFilter {
  @Context @Nullable HttpServletRequest sent;
  @Inject Admission admission;

  @Override
  public void filter(ContainerRequestContext request) {
    HttpServletRequest from = sent;
    // a save renders its form's current page in an included request
    if (from != null
        && from.getDispatcherType() != DispatcherType.INCLUDE
        && !admission.admit(
            from,
            BulkheadSlot.partnershipOf(request),
            BulkheadSlot.userName(from.getUserPrincipal()))) {
      throw new OverloadedException();
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    HttpServletRequest from = sent;
    if (from != null) {
      admission.answered(from, response.getHeaderString(HttpHeaders.LOCATION));
    }
  }
}
