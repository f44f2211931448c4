package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.http.Rejection;
import org.candour.http.RejectionLog;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.PageModel;
import org.candour.web.common.WithoutCsrfFilter;
import org.candour.web.common.error.ProblemPage;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Answers every change that lacks the browser's CSRF token, or comes from another origin, with the
 * "expired form" page. It also gives the token in a header, for programs that do not parse pages.
 */
@Provider
@Priority(Priorities.HEADER_DECORATOR)
public class CsrfFilter implements ContainerRequestFilter, ContainerResponseFilter {
  private static final Set<String> READS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);
  private static final Pattern FIELD = Pattern.compile("(?:^|&)" + CsrfCookie.FIELD + "=([^&]*)");

  @Inject TemplateRenderer templates;
  @Inject RejectionLog rejections;

  @Context
  @SuppressWarnings("NullAway.Init")
  ResourceInfo resource;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    if (!READS.contains(request.getMethod())
        && !resource.getResourceClass().isAnnotationPresent(WithoutCsrfFilter.class)
        && !hasValidToken(request)) {
      rejections.recordRejection(Rejection.FORM);
      request.abortWith(ProblemPage.expiredForm().toResponse(templates));
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!(response.getEntity() instanceof PageModel) && !isForPageController()) {
      return;
    }
    CsrfCookie cookie = CsrfCookie.ofThisService();
    MultivaluedMap<String, Object> headers = response.getHeaders();
    // A browser withholds its cookie from a cross-site POST, and a new one would spoil open forms.
    if (READS.contains(request.getMethod())) {
      headers.putSingle(
          CsrfCookie.HEADER,
          cookie.field(http, value -> headers.add(HttpHeaders.SET_COOKIE, value)).token());
    } else {
      cookie.currentToken(http).ifPresent(token -> headers.putSingle(CsrfCookie.HEADER, token));
    }
  }

  /** Such a controller also answers with redirects and error pages. */
  private boolean isForPageController() {
    Class<?> controller = resource.getResourceClass();
    return controller != null && AbstractPageController.class.isAssignableFrom(controller);
  }

  private boolean hasValidToken(ContainerRequestContext request) throws IOException {
    CsrfCookie cookie = CsrfCookie.ofThisService();
    String header = request.getHeaderString(CsrfCookie.HEADER);
    return (header != null && cookie.isValid(http, header))
        || cookie.isValid(http, formToken(request));
  }

  /** Earlier filters have limited the size of a URL-encoded form, and hold it in memory. */
  private static String formToken(ContainerRequestContext request) throws IOException {
    if (!request.hasEntity()
        || !MediaType.APPLICATION_FORM_URLENCODED_TYPE.isCompatible(request.getMediaType())) {
      return "";
    }
    byte[] form = request.getEntityStream().readAllBytes();
    request.setEntityStream(new ByteArrayInputStream(form));
    Matcher field = FIELD.matcher(new String(form, StandardCharsets.US_ASCII));
    return field.find() ? field.group(1) : "";
  }
}
