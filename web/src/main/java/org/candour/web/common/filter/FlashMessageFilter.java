package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.ext.Provider;
import java.net.URI;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageModel;

/**
 * Shows the flash message that a URL names, on whichever page answers it. A redirect passes the
 * message on, because the page of one task confirms the task before it.
 */
@Provider
@Priority(Priorities.USER + 2)
public class FlashMessageFilter implements ContainerResponseFilter {
  private static final String PARAMETER = "done";

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    String code = request.getUriInfo().getQueryParameters().getFirst(PARAMETER);
    String text = FlashMessage.textFor(code);
    if (text.isEmpty() || !request.getMethod().equals(HttpMethod.GET)) {
      return;
    }
    URI next = response.getLocation();
    if (next != null && next.getPath().startsWith("/p/")) {
      // A fragment would scroll past the banner.
      URI confirming =
          UriBuilder.fromUri(next).fragment(null).replaceQueryParam(PARAMETER, code).build();
      response.getHeaders().putSingle(HttpHeaders.LOCATION, confirming);
    } else if (response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL
        && response.getEntity() instanceof PageModel model) {
      response.setEntity(model.withBanner(text));
    }
  }
}
