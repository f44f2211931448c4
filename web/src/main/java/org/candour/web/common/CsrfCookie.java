package org.candour.web.common;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.http.PublicUrl;
import org.candour.http.ServiceCookie;
import org.eclipse.krazo.security.CsrfToken;
import org.eclipse.krazo.security.CsrfTokenStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Stores the CSRF token in its own cookie instead of the session.
 *
 * <p>A referral that took an hour to write therefore survives session expiry, and any node can
 * accept the form. The cookie is {@code SameSite=Lax}, so it is sent on cross-site links but never
 * on cross-site form posts: users return from their organisation's sign-in by such a link, and the
 * pages that they left open must stay valid.
 */
public final class CsrfCookie implements CsrfTokenStrategy {
  private static final String FRESH = CsrfCookie.class.getName();
  private static final int BYTES = 24;

  private final SecureRandom random = new SecureRandom();
  private final PublicUrl address;
  private final String name;

  /** Creates the strategy for the service at the given public URL. */
  public CsrfCookie(PublicUrl address) {
    this.address = address;
    this.name = ServiceCookie.CSRF.nameAt(address);
  }

  /** Creates the strategy for the configured public URL. */
  public static CsrfCookie ofThisService() {
    return new CsrfCookie(PublicUrl.fromConfig());
  }

  @Override
  public Optional<CsrfToken> getToken(
      HttpServletRequest request, HttpServletResponse response, boolean create) {
    Optional<String> existing = currentToken(request);
    return existing.isPresent() || !create
        ? existing.map(CsrfCookie::token)
        : Optional.of(token(issueToken(request, response)));
  }

  /** Whether a submitted token matches the browser's CSRF cookie. */
  public boolean isValid(HttpServletRequest request, @Nullable String token) {
    return currentToken(request).filter(h -> h.equals(token)).isPresent();
  }

  /** Returns the browser's current token, including one issued during this request. */
  public Optional<String> currentToken(HttpServletRequest request) {
    Object fresh = request.getAttribute(FRESH);
    Cookie[] cookies = request.getCookies();
    return fresh instanceof String value
        ? Optional.of(value)
        : Stream.ofNullable(cookies)
            .flatMap(Arrays::stream)
            .filter(c -> c.getName().equals(name) && c.getValue().length() == 2 * BYTES)
            .map(Cookie::getValue)
            .findFirst();
  }

  private String issueToken(HttpServletRequest request, HttpServletResponse response) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    String value = HexFormat.of().formatHex(bytes);
    request.setAttribute(FRESH, value);
    response.addHeader("Set-Cookie", name + "=" + value + address.cookieAttributes("Lax"));
    return value;
  }

  /**
   * Returns a {@code Set-Cookie} header value that deletes the token, which invalidates the
   * browser's open forms when another user signs in.
   */
  public String deletionHeader() {
    return name + "=" + address.cookieAttributes("Lax") + "; Max-Age=0";
  }

  private static CsrfToken token(String value) {
    return new CsrfToken("X-Candour-Form", "csrf", value);
  }
}
