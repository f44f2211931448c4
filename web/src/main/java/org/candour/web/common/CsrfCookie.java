package org.candour.web.common;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.candour.http.PublicUrl;
import org.candour.http.ServiceCookie;

/**
 * Stores the CSRF token in its own cookie instead of the session.
 *
 * <p>A referral that took an hour to write therefore survives session expiry, and any node can
 * accept the form. The cookie is {@code SameSite=Lax}, so it is sent on cross-site links but never
 * on cross-site form posts: users return from their organisation's sign-in by such a link, and the
 * pages that they left open must stay valid.
 */
public final class CsrfCookie {
  /** The name of the hidden field that repeats the token. */
  public static final String FIELD = "csrf";

  /** The header in which a program receives the token, and in which it may send it back. */
  public static final String HEADER = "X-Candour-Form";

  private static final Set<String> OTHER_ORIGINS = Set.of("cross-site", "same-site");
  private static final String FRESH = CsrfCookie.class.getName();
  private static final int BYTES = 24;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final CsrfCookie CONFIGURED = new CsrfCookie(PublicUrl.fromConfig());

  private final PublicUrl address;
  private final String name;

  private CsrfCookie(PublicUrl address) {
    this.address = address;
    this.name = ServiceCookie.CSRF.nameAt(address);
  }

  /** Returns the cookie for the configured public URL. */
  public static CsrfCookie ofThisService() {
    return CONFIGURED;
  }

  /** Returns the field for a page's forms, and sets the cookie if the browser has none. */
  public CsrfField field(HttpServletRequest request, Consumer<String> setCookie) {
    return new CsrfField(
        FIELD, currentToken(request).orElseGet(() -> issueToken(request, setCookie)));
  }

  /**
   * Whether a submitted token matches the browser's CSRF cookie. No token is valid if the browser
   * says that another origin sent the request, because that origin may have planted the cookie.
   */
  public boolean isValid(HttpServletRequest request, String token) {
    String sender = request.getHeader("Sec-Fetch-Site");
    if (sender != null && OTHER_ORIGINS.contains(sender)) {
      return false;
    }
    return currentToken(request)
        .filter(
            own ->
                MessageDigest.isEqual(
                    own.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8)))
        .isPresent();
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

  private String issueToken(HttpServletRequest request, Consumer<String> setCookie) {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    String value = HexFormat.of().formatHex(bytes);
    request.setAttribute(FRESH, value);
    setCookie.accept(name + "=" + value + address.cookieAttributes("Lax"));
    return value;
  }

  /**
   * Returns a {@code Set-Cookie} header value that deletes the token, which invalidates the
   * browser's open forms when another user signs in.
   */
  public String deletionHeader() {
    return name + "=" + address.cookieAttributes("Lax") + "; Max-Age=0";
  }
}
