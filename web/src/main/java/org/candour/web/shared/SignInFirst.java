package org.candour.web.shared;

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
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.casework.store.opening.SandboxId;
import org.candour.edge.FormParts;
import org.candour.edge.LongBody;
import org.candour.signin.SessionState;
import org.candour.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * Redirects unauthenticated users to the sign-in page, which then returns them to the requested
 * URL. A form posted after the session ended is saved first, so that a timeout does not lose the
 * user's work.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class SignInFirst implements ContainerRequestFilter, ContainerResponseFilter {
  private static final int MOST_BYTES = 1024 * 1024;

  @Context @Nullable ResourceInfo resource;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest http;

  @Inject KeptHere kept;

  @Override
  public void filter(ContainerRequestContext request) {
    if (http.getAttribute(SessionState.NOT_KNOWN) instanceof RuntimeException away) {
      LongBody.throwAway(request.getEntityStream());
      throw away; // a failed session lookup must not sign the user out
    }
    if (open() || request.getSecurityContext().getUserPrincipal() != null) {
      return;
    }
    Optional<SessionState> ended =
        Optional.ofNullable(http.getAttribute(SessionState.OF_REQUEST))
            .map(SessionState.class::cast);
    request.abortWith(
        ended.isPresent() && request.getMethod().equals(HttpMethod.POST)
            ? tooLate(request, ended.get())
            : Response.seeOther(signIn(request, ended)).build());
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() == Response.Status.UNAUTHORIZED.getStatusCode()) {
      response.setStatusInfo(Response.Status.SEE_OTHER);
      response.getHeaders().putSingle(HttpHeaders.LOCATION, signIn(request, Optional.empty()));
      response.setEntity(null);
    }
  }

  private boolean open() {
    Method method = resource == null ? null : resource.getResourceMethod();
    return method != null
        && (method.isAnnotationPresent(WithoutSignIn.class)
            || method.getDeclaringClass().isAnnotationPresent(WithoutSignIn.class));
  }

  private static URI signIn(ContainerRequestContext request, Optional<SessionState> ended) {
    String to = path(request);
    boolean page =
        request.getMethod().equals(HttpMethod.GET) && Addresses.own(to) && !to.equals("/");
    boolean limit = ended.filter(p -> p.standing() != SessionState.Standing.SIGNED_OUT).isPresent();
    return URI.create((limit ? "/session-ended" : "/sign-in") + (page ? "?to=" + to : ""));
  }

  private Response tooLate(ContainerRequestContext request, SessionState whose) {
    Optional<LateForm> form = form(request);
    Optional<String> cookie = form.flatMap(its -> keep(request, whose, its));
    boolean files = form.filter(its -> !its.files().isEmpty()).isPresent();
    String became = cookie.isEmpty() ? "lost" : files ? "files" : "kept";
    Response.ResponseBuilder answer =
        Response.seeOther(URI.create("/session-ended?form=" + became));
    return cookie.map(c -> answer.header(HttpHeaders.SET_COOKIE, c)).orElse(answer).build();
  }

  private Optional<String> keep(
      ContainerRequestContext request, SessionState whose, LateForm form) {
    return partnership(request)
        .flatMap(
            its ->
                kept.keep(its, whose.person(), http, path(request), form.title(), form.fields()));
  }

  /**
   * Reads the form only if it targets a partnership page, has a valid CSRF token and is within the
   * size limit.
   */
  private Optional<LateForm> form(ContainerRequestContext request) {
    MediaType type = request.getMediaType();
    if (type == null || partnership(request).isEmpty() || !Addresses.own(path(request))) {
      return Optional.empty();
    }
    InputStream body = request.getEntityStream();
    Predicate<String> ours = token -> CsrfCookie.ofThisService().ours(http, token);
    String boundary = type.getParameters().getOrDefault("boundary", "");
    Optional<LateForm> form = Optional.empty();
    try {
      if (type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
        form = LateForm.read(body, MOST_BYTES);
      } else if (type.isCompatible(MediaType.MULTIPART_FORM_DATA_TYPE) && !boundary.isEmpty()) {
        form = LateForm.read(new FormParts(body, boundary), ours);
      }
    } catch (IOException broken) { // the body is truncated or too large
      return Optional.empty();
    }
    return form.filter(its -> ours.test(its.token()));
  }

  private static Optional<PartnershipId> partnership(ContainerRequestContext request) {
    List<String> named = request.getUriInfo().getPathParameters().get("partnership");
    try {
      // a sandbox user acts under another identity, so nothing is saved
      return Optional.ofNullable(named)
          .map(n -> new PartnershipId(n.get(0)))
          .filter(p -> !SandboxId.is(p));
    } catch (IllegalArgumentException notOne) {
      return Optional.empty();
    }
  }

  private static String path(ContainerRequestContext request) {
    return "/" + request.getUriInfo().getPath();
  }
}
