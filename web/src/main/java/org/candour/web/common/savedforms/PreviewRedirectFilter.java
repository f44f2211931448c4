package org.candour.web.common.savedforms;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.net.URI;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormFlow;
import org.jspecify.annotations.Nullable;

/**
 * Redirects a POST that writes nothing to a preview URL, because browsers show an error instead of
 * resubmitting a form on Back. The form data is saved for that page and never appears in the URL.
 */
@Provider
@Priority(PreviewRedirectFilter.AFTER_AUTHENTICATION)
public class PreviewRedirectFilter implements ContainerRequestFilter {
  static final int AFTER_AUTHENTICATION = Priorities.AUTHENTICATION + 100;

  @Context @Nullable ResourceInfo resource;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject SavedForms savedForms;

  @Override
  public void filter(ContainerRequestContext request) {
    if (http.getMethod().equals(HttpMethod.POST)
        && hasPreview()
        && !SavedForms.isFinalSubmission(http)) {
      savedForms
          .saveForBack(Purpose.ANSWERED, http)
          .ifPresent(
              way ->
                  request.abortWith(
                      FormFlow.keepingDraft(
                          Response.seeOther(URI.create(way.address()))
                              .header(HttpHeaders.SET_COOKIE, way.cookie())
                              .build())));
    }
  }

  private boolean hasPreview() {
    return resource != null
        && resource.getResourceMethod() != null
        && resource.getResourceMethod().isAnnotationPresent(HasPreview.class);
  }
}
