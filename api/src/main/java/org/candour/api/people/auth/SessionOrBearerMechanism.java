package org.candour.api.people.auth;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.security.enterprise.AuthenticationException;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.CallerPrincipal;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.common.store.WriteConflictException;
import org.candour.application.people.auth.SessionService;
import org.candour.application.people.auth.SessionState;
import org.candour.http.QueuedSessions;
import org.candour.http.SessionCookie;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates REST API requests by bearer token, verified by the application server's mechanism,
 * and page requests by session cookie. The API ignores cookies, because browsers send them
 * automatically, which would allow CSRF. Pages ignore tokens, because session expiry would not
 * apply to them.
 *
 * <p>An invalid token or session only leaves the request unauthenticated. A protected endpoint then
 * responds in its own way, with a problem or a redirect to sign-in.
 */
@Alternative
@Priority(2500)
@ApplicationScoped
public class SessionOrBearerMechanism implements HttpAuthenticationMechanism {
  /** The path at which pages poll the session. Polling does not extend it. */
  private static final String SESSION_POLL_PATH = "/session";

  private static final String FILES = "/static/";
  private static final String BEARER = "Bearer ";

  private final VerifiedTokens verified = new VerifiedTokens();
  private @Nullable BeanManager beans;
  private @Nullable SessionService sessions;
  private @Nullable QueuedSessions queue;
  private volatile @Nullable HttpAuthenticationMechanism verifying;

  /** Required for the CDI proxy. */
  public SessionOrBearerMechanism() {}

  @Inject
  SessionOrBearerMechanism(BeanManager beans, SessionService sessions, QueuedSessions queue) {
    this.beans = beans;
    this.sessions = sessions;
    this.queue = queue;
  }

  @Override
  public AuthenticationStatus validateRequest(
      HttpServletRequest request, HttpServletResponse response, HttpMessageContext context)
      throws AuthenticationException {
    String path = request.getServletPath() + Optional.ofNullable(request.getPathInfo()).orElse("");
    if (path.equals("/api") || path.startsWith("/api/")) {
      Optional<String> token = bearer(request);
      return token.isPresent()
          ? validateToken(token.get(), request, response, context)
          : context.doNothing();
    }
    Optional<SessionState> session =
        path.startsWith(FILES) ? Optional.empty() : lookUpSession(request, path);
    session.ifPresent(sessionState -> request.setAttribute(SessionState.OF_REQUEST, sessionState));
    return session
        .filter(SessionState::signedIn)
        .map(
            sessionState ->
                context.notifyContainerAboutLogin(
                    new CallerPrincipal(sessionState.person().value()), Set.of()))
        .orElseGet(context::doNothing);
  }

  /** A recently verified token skips only the server's checks, never {@link TokenValidator}'s. */
  private AuthenticationStatus validateToken(
      String token,
      HttpServletRequest request,
      HttpServletResponse response,
      HttpMessageContext context)
      throws AuthenticationException {
    Instant now = Instant.now(); // the clock by which the server verifies tokens
    Optional<CredentialValidationResult> known = verified.find(token, now);
    if (known.isPresent()) {
      context.getClientSubject().getPrincipals().add(known.get().getCallerPrincipal());
      return new AnonymousFallbackContext(context, now, result -> {})
          .notifyContainerAboutLogin(known.get());
    }
    return jwtMechanism()
        .validateRequest(
            new BearerSchemeRequestWrapper(request, token),
            response,
            new AnonymousFallbackContext(context, now, result -> verified.add(token, result, now)));
  }

  /**
   * Extracts the token, matching the scheme case-insensitively, which the server's mechanism does
   * not.
   */
  private static Optional<String> bearer(HttpServletRequest request) {
    return Optional.ofNullable(request.getHeader("Authorization"))
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> header.substring(BEARER.length()).strip())
        .filter(token -> !token.isEmpty());
  }

  private Optional<SessionState> lookUpSession(HttpServletRequest request, String path) {
    SessionService all = Objects.requireNonNull(sessions);
    QueuedSessions queued = Objects.requireNonNull(queue);
    boolean onlyLooking = path.equals(SESSION_POLL_PATH) && request.getMethod().equals("GET");
    try {
      return SessionCookie.in(request)
          .flatMap(
              secret ->
                  queued.lookUp(
                      request,
                      path,
                      secret,
                      () -> onlyLooking ? all.peek(secret) : all.touch(secret)));
    } catch (DatabaseUnavailableException | WriteConflictException away) {
      // deferred: thrown here, the container would handle it and the posted form would be lost
      request.setAttribute(SessionState.NOT_KNOWN, away);
      return Optional.empty();
    }
  }

  private HttpAuthenticationMechanism jwtMechanism() {
    HttpAuthenticationMechanism found = verifying;
    if (found == null) {
      found = findJwtMechanism();
      verifying = found;
    }
    return found;
  }

  private HttpAuthenticationMechanism findJwtMechanism() {
    BeanManager all = Objects.requireNonNull(beans);
    Stream<Bean<?>> mechanisms =
        all.getBeans(HttpAuthenticationMechanism.class, Any.Literal.INSTANCE).stream();
    Bean<?> bean =
        mechanisms
            .filter(b -> b.getBeanClass() != SessionOrBearerMechanism.class)
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("No JWT verifier is available on this server"));
    return (HttpAuthenticationMechanism)
        all.getReference(
            bean, HttpAuthenticationMechanism.class, all.createCreationalContext(bean));
  }
}
