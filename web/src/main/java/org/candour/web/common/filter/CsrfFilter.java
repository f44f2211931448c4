package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.http.Rejection;
import org.candour.http.RejectionLog;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.WithoutCsrfFilter;
import org.candour.web.common.error.ProblemPage;
import org.candour.web.common.rendering.TemplateRenderer;

/** Answers every change that lacks the browser's CSRF token with the "expired form" page. */
@Provider
@Priority(Priorities.HEADER_DECORATOR)
public class CsrfFilter implements ContainerRequestFilter {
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
        && !CsrfCookie.ofThisService().isValid(http, token(request))) {
      rejections.recordRejection(Rejection.FORM);
      request.abortWith(ProblemPage.expiredForm().toResponse(templates));
    }
  }

  /** Earlier filters have limited the size of a URL-encoded form, and hold it in memory. */
  private static String token(ContainerRequestContext request) throws IOException {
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
