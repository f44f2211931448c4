package org.candour.http;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.crypto.Secret;

/**
 * The session cookie. It lasts until the browser closes, which can be longer than the session: the
 * server enforces expiry, and uses the cookie to identify the owner of a form submitted too late.
 */
public final class SessionCookie {
  private static final PublicUrl ADDRESS = PublicUrl.fromConfig();
  private static final String NAME = ServiceCookie.SESSION.nameAt(ADDRESS);

  private SessionCookie() {}

  /** Returns the session secret in a request, if there is one. */
  public static Optional<Secret> in(HttpServletRequest request) {
    return value(request, NAME).flatMap(Secret::of);
  }

  /** Returns the full value of the {@code Set-Cookie} header for a session. */
  public static String of(Secret secret) {
    return NAME + "=" + secret.value() + ADDRESS.cookieAttributes("Lax");
  }

  /** Returns the value of the request's first cookie with this name. */
  public static Optional<String> value(HttpServletRequest request, String name) {
    return Stream.ofNullable(request.getCookies())
        .flatMap(Arrays::stream)
        .filter(c -> c.getName().equals(name))
        .map(Cookie::getValue)
        .findFirst();
  }
}
