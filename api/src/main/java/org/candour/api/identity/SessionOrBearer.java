package org.candour.api.identity;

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
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.casework.store.LostRace;
import org.candour.casework.store.StoreAway;
import org.candour.edge.Rejection;
import org.candour.edge.RejectionLog;
import org.candour.edge.SessionCookie;
import org.candour.signin.SessionState;
import org.candour.signin.Sessions;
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
public class SessionOrBearer implements HttpAuthenticationMechanism {
  /** The path at which pages poll the session. Polling does not extend it. */
  private static final String ONLY_LOOKING = "/session";

  private static final String FILES = "/static/";
  private static final String BEARER = "Bearer ";

  private @Nullable BeanManager beans;
  private @Nullable Sessions sessions;
  private InstantSource clock = InstantSource.system();
  private @Nullable RejectionLog watch;
  private volatile @Nullable HttpAuthenticationMechanism verifying;

  /** Required for the CDI proxy. */
  public SessionOrBearer() {}

  @Inject
  SessionOrBearer(BeanManager beans, Sessions sessions, InstantSource clock, RejectionLog watch) {
    this.beans = beans;
    this.sessions = sessions;
    this.clock = clock;
    this.watch = watch;
  }

  @Override
  public AuthenticationStatus validateRequest(
      HttpServletRequest request, HttpServletResponse answer, HttpMessageContext context)
      throws AuthenticationException {
    String path = request.getServletPath() + Optional.ofNullable(request.getPathInfo()).orElse("");
    if (path.equals("/api") || path.startsWith("/api/")) {
      Optional<String> token = bearer(request);
      return token.isPresent()
          ? verifying()
              .validateRequest(
                  new AsBearer(request, token.get()),
                  answer,
                  new Lenient(context, clock.instant(), this::turnedAway))
          : context.doNothing();
    }
    Optional<SessionState> presence =
        path.startsWith(FILES) ? Optional.empty() : presence(request, path);
    presence.ifPresent(p -> request.setAttribute(SessionState.OF_REQUEST, p));
    return presence
        .filter(SessionState::signedIn)
        .map(
            p ->
                context.notifyContainerAboutLogin(
                    new CallerPrincipal(p.person().value()), Set.of()))
        .orElseGet(context::doNothing);
  }

  private void turnedAway() {
    java.util.Objects.requireNonNull(watch).turnedAway(Rejection.TOKEN);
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

  private Optional<SessionState> presence(HttpServletRequest request, String path) {
    Sessions all = java.util.Objects.requireNonNull(sessions);
    boolean onlyLooking = path.equals(ONLY_LOOKING) && request.getMethod().equals("GET");
    try {
      return SessionCookie.in(request)
          .flatMap(secret -> onlyLooking ? all.look(secret) : all.enter(secret));
    } catch (StoreAway | LostRace away) {
      // deferred: thrown here, the container would handle it and the posted form would be lost
      request.setAttribute(SessionState.NOT_KNOWN, away);
      return Optional.empty();
    }
  }

  private HttpAuthenticationMechanism verifying() {
    HttpAuthenticationMechanism found = verifying;
    if (found == null) {
      found = find();
      verifying = found;
    }
    return found;
  }

  private HttpAuthenticationMechanism find() {
    BeanManager all = java.util.Objects.requireNonNull(beans);
    Stream<Bean<?>> mechanisms =
        all.getBeans(HttpAuthenticationMechanism.class, Any.Literal.INSTANCE).stream();
    Bean<?> bean =
        mechanisms
            .filter(b -> b.getBeanClass() != SessionOrBearer.class)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("the server verifies no tokens"));
    return (HttpAuthenticationMechanism)
        all.getReference(
            bean, HttpAuthenticationMechanism.class, all.createCreationalContext(bean));
  }
}
