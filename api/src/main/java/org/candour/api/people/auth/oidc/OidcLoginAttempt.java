package org.candour.api.people.auth.oidc;

import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.crypto.Secret;
import org.candour.http.PublicUrl;
import org.candour.http.ServiceCookie;

/**
 * A sign-in attempt in progress.
 *
 * <p>State, nonce and PKCE verifier are derived from one secret in a browser cookie, so the server
 * stores nothing for an unfinished sign-in. Each attempt has its own cookie, so that two windows do
 * not interfere.
 *
 * @param to the page to open afterwards
 */
record OidcLoginAttempt(Secret secret, String to) {
  private static final int NAME_SUFFIX_LENGTH = 8;

  static OidcLoginAttempt start(String to) {
    return new OidcLoginAttempt(Secret.generate(), to);
  }

  /** Returns the attempt with this state, if this browser started it. */
  static Optional<OidcLoginAttempt> of(
      State state, Map<String, String> cookies, PublicUrl address) {
    return Optional.ofNullable(cookies.get(name(state, address)))
        .flatMap(OidcLoginAttempt::read)
        .filter(a -> a.state().equals(state));
  }

  State state() {
    return new State(derive("state"));
  }

  Nonce nonce() {
    return new Nonce(derive("nonce"));
  }

  CodeVerifier verifier() {
    return new CodeVerifier(derive("verifier"));
  }

  /** Returns the {@code Set-Cookie} value that identifies the attempt when the browser returns. */
  String cookie(PublicUrl address, Duration lifetime) {
    String goingTo =
        Base64.getUrlEncoder().withoutPadding().encodeToString(to.getBytes(StandardCharsets.UTF_8));
    return set(secret.value() + "." + goingTo, lifetime.toSeconds(), address);
  }

  /** Returns the {@code Set-Cookie} value that deletes the cookie. */
  String expiredCookie(PublicUrl address) {
    return set("", 0, address);
  }

  private String set(String value, long seconds, PublicUrl address) {
    return name(state(), address)
        + "="
        + value
        + address.cookieAttributes("Lax")
        + "; Max-Age="
        + seconds;
  }

  private static String name(State state, PublicUrl address) {
    String text = state.getValue().replaceAll("[^A-Za-z0-9_-]", "");
    return ServiceCookie.SIGN_IN_ATTEMPT.nameAt(address)
        + text.substring(0, Math.min(NAME_SUFFIX_LENGTH, text.length()));
  }

  private static Optional<OidcLoginAttempt> read(String cookie) {
    int dot = cookie.indexOf('.');
    if (dot < 0) {
      return Optional.empty();
    }
    try {
      String to =
          new String(
              Base64.getUrlDecoder().decode(cookie.substring(dot + 1)), StandardCharsets.UTF_8);
      return Secret.of(cookie.substring(0, dot)).map(s -> new OidcLoginAttempt(s, to));
    } catch (IllegalArgumentException garbled) {
      return Optional.empty();
    }
  }

  private String derive(String purpose) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(secret.derive(purpose));
  }
}
