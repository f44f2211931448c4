package org.candour.http;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Admission control: runs a few reads at a time, and refuses those that wait too long. A write and
 * the page that follows it never queue here. Nor do static files and health checks, which are not
 * Jakarta REST resources.
 *
 * <p>The slot is released before the body is sent, so a slow client or a download does not hold it.
 */
@Provider
@Priority(2) // before any filter that uses the database, and last for the response
public class AdmissionFilter implements ContainerRequestFilter, ContainerResponseFilter {
  private static final Set<String> READS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  /** Marks a write, or a page that follows one and may redirect again. */
  private static final String PART_OF_WRITE = AdmissionFilter.class.getName();

  @Context @Nullable HttpServletRequest sent;
  @Inject BulkheadSlot slot;
  @Inject PagesAfterWrites pagesAfterWrites;

  @Override
  public void filter(ContainerRequestContext request) {
    HttpServletRequest from = sent;
    // a save renders its form's current page in an included request
    if (from == null || from.getDispatcherType() == DispatcherType.INCLUDE) {
      return;
    }
    if (!READS.contains(request.getMethod())
        || pagesAfterWrites.claim(user(from), from.getRequestURI())) {
      request.setProperty(PART_OF_WRITE, true);
    } else if (!slot.acquireRead(request, from.getUserPrincipal())) {
      throw new OverloadedException();
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    HttpServletRequest from = sent;
    if (from == null || request.getProperty(PART_OF_WRITE) == null) {
      slot.releaseRead();
    } else {
      Optional.ofNullable(response.getHeaderString(HttpHeaders.LOCATION))
          .map(location -> location.split("[?#]", 2)[0])
          .ifPresent(path -> pagesAfterWrites.expect(user(from), path));
    }
  }

  private static String user(HttpServletRequest request) {
    return BulkheadSlot.userName(request.getUserPrincipal());
  }
}
