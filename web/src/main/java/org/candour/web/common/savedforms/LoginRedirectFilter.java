package org.candour.web.common.savedforms;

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
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.people.auth.SessionState;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.http.BodySizeLimits;
import org.candour.http.MultipartReader;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.PublicPage;
import org.candour.web.common.Urls;
import org.jspecify.annotations.Nullable;

/**
 * Redirects unauthenticated users to the sign-in page, which then returns them to the requested
 * URL. A form posted after the session ended is saved first, so that a timeout does not lose the
 * user's work.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class LoginRedirectFilter implements ContainerRequestFilter, ContainerResponseFilter {
  private static final int MOST_BYTES = 1024 * 1024;

  @Context @Nullable ResourceInfo resource;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject SavedForms savedForms;
  @Inject FormDrafts drafts;

  @Override
  public void filter(ContainerRequestContext request) {
    if (http.getAttribute(SessionState.NOT_KNOWN) instanceof RuntimeException lookupFailure) {
      BodySizeLimits.drain(request.getEntityStream());
      throw lookupFailure; // a failed session lookup must not sign the user out
    }
    if (isPublicPage() || request.getSecurityContext().getUserPrincipal() != null) {
      return;
    }
    Optional<SessionState> ended =
        Optional.ofNullable(http.getAttribute(SessionState.OF_REQUEST))
            .map(SessionState.class::cast);
    request.abortWith(
        ended.isPresent() && request.getMethod().equals(HttpMethod.POST)
            ? saveFormAndRedirect(request, ended.get())
            : Response.seeOther(signInUrl(request, ended)).build());
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() == Response.Status.UNAUTHORIZED.getStatusCode()) {
      response.setStatusInfo(Response.Status.SEE_OTHER);
      response.getHeaders().putSingle(HttpHeaders.LOCATION, signInUrl(request, Optional.empty()));
      response.setEntity(null);
    }
  }

  private boolean isPublicPage() {
    Method method = resource == null ? null : resource.getResourceMethod();
    return method != null
        && (method.isAnnotationPresent(PublicPage.class)
            || method.getDeclaringClass().isAnnotationPresent(PublicPage.class));
  }

  private static URI signInUrl(ContainerRequestContext request, Optional<SessionState> ended) {
    String to = path(request).replaceFirst("(?<=.)/$", "");
    boolean page =
        request.getMethod().equals(HttpMethod.GET) && Urls.isLocalPath(to) && !to.equals("/");
    boolean limit =
        ended
            .filter(sessionState -> sessionState.status() != SessionState.Standing.SIGNED_OUT)
            .isPresent();
    return URI.create((limit ? "/session-ended" : "/sign-in") + (page ? "?to=" + to : ""));
  }

  private Response saveFormAndRedirect(ContainerRequestContext request, SessionState session) {
    Optional<RawPostedForm> form = form(request);
    // A draft can be read in any browser, so a session that was ended on purpose may not write one.
    Optional<String> draft =
        form.filter(posted -> session.status() != SessionState.Standing.SIGNED_OUT)
            .flatMap(posted -> drafts.save(session.person(), posted));
    if (draft.isPresent()) {
      String page = draft.get().replaceFirst("[?&]" + FormInputRestorer.PARAMETER + "=.*", "");
      return Response.seeOther(
              URI.create(
                  "/session-ended?form=draft&to=" + (Urls.isLocalPath(page) ? page : "/kept")))
          .build();
    }
    Optional<String> cookie =
        form.flatMap(rawPostedForm -> saveForm(request, session, rawPostedForm));
    boolean files = form.filter(rawPostedForm -> !rawPostedForm.fileNames().isEmpty()).isPresent();
    String saved = files ? "files" : "kept";
    String formOutcome = cookie.isEmpty() ? "lost" : saved;
    Response.ResponseBuilder answer =
        Response.seeOther(URI.create("/session-ended?form=" + formOutcome));
    return cookie.map(c -> answer.header(HttpHeaders.SET_COOKIE, c)).orElse(answer).build();
  }

  private Optional<String> saveForm(
      ContainerRequestContext request, SessionState session, RawPostedForm form) {
    return partnership(request)
        .flatMap(
            partnership ->
                savedForms.save(
                    partnership,
                    session.person(),
                    http,
                    path(request),
                    form.title(),
                    form.fields()));
  }

  /**
   * Reads the form only if it targets a partnership page or saves a draft, has a valid CSRF token
   * and is within the size limit.
   */
  private Optional<RawPostedForm> form(ContainerRequestContext request) {
    MediaType type = request.getMediaType();
    boolean forPage = partnership(request).isPresent() && Urls.isLocalPath(path(request));
    if (type == null || !(forPage || path(request).equals("/kept/draft"))) {
      return Optional.empty();
    }
    InputStream body = request.getEntityStream();
    Predicate<String> isValidToken = token -> CsrfCookie.ofThisService().isValid(http, token);
    String boundary = type.getParameters().getOrDefault("boundary", "");
    Optional<RawPostedForm> form = Optional.empty();
    try {
      if (type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
        form = RawPostedForm.read(body, MOST_BYTES);
      } else if (type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE) && !boundary.isEmpty()) {
        form = RawPostedForm.read(new MultipartReader(body, boundary), isValidToken);
      }
    } catch (IOException broken) { // the body is truncated or too large
      return Optional.empty();
    }
    return form.filter(rawPostedForm -> isValidToken.test(rawPostedForm.token()));
  }

  private static Optional<PartnershipId> partnership(ContainerRequestContext request) {
    return Optional.ofNullable(request.getUriInfo().getPathParameters().getFirst("partnership"))
        .flatMap(PartnershipId::parse)
        // a sandbox user acts under another identity, so nothing is saved
        .filter(partnership -> !SandboxId.isSandbox(partnership));
  }

  private static String path(ContainerRequestContext request) {
    return "/" + request.getUriInfo().getPath();
  }
}
