package org.candour.http;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.security.Principal;
import java.util.Optional;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.security.SecurityEvent;
import org.candour.application.common.security.SecurityLogEntry;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

/**
 * Writes a signed-in user's downloads and refused requests to the security log. It reads the
 * response, so that no endpoint can forget to.
 */
@Provider
public class SecurityLogFilter implements ContainerResponseFilter {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  @Context @Nullable HttpServletRequest sent;
  @Inject RejectionLog rejections;
  @Inject ReferenceDataCache partnerships;

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    HttpServletRequest from = sent;
    if (from == null) {
      return;
    }
    Optional<PersonId> user =
        Optional.ofNullable(from.getUserPrincipal()).map(Principal::getName).flatMap(PersonId::of);
    Optional<String> endpoint = EndpointNameFilter.endpointName(from);
    if (user.isEmpty() || endpoint.isEmpty()) {
      return;
    }
    if (response.getHeaders().containsKey(HttpHeaders.CONTENT_DISPOSITION)) {
      locate(
              SecurityLogEntry.of(SecurityEvent.DATA_EXPORTED).by(user.get()),
              request,
              endpoint.get())
          .log();
    }
    rejection(response)
        .ifPresent(
            rejection ->
                rejections.recordRejection(
                    rejection, user.get(), entry -> locate(entry, request, endpoint.get())));
  }

  /** A page with status 403 is a failed CSRF check or sign-in, which has its own event. */
  private static Optional<Rejection> rejection(ContainerResponseContext response) {
    if (response.getStatus() == FORBIDDEN
        && !MediaType.TEXT_HTML_TYPE.isCompatible(response.getMediaType())) {
      return Optional.of(Rejection.FORBIDDEN);
    }
    return response.getStatus() == NOT_FOUND ? Optional.of(Rejection.NOT_FOUND) : Optional.empty();
  }

  private SecurityLogEntry locate(
      SecurityLogEntry entry, ContainerRequestContext request, String endpoint) {
    return Optional.ofNullable(request.getUriInfo().getPathParameters().getFirst("partnership"))
        .flatMap(PartnershipId::parse)
        .filter(partnerships::knows)
        .map(entry::in)
        .orElse(entry)
        .with("endpoint", endpoint);
  }
}
