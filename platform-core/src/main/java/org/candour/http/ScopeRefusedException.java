package org.candour.http;

import java.net.URI;
import java.util.List;

/**
 * Thrown when the identity provider does not allow this client the scopes {@code email} and {@code
 * profile}. The user can still sign in without them, so a provider that has not been set up for
 * them locks nobody out.
 */
public final class ScopeRefusedException extends Exception {
  private static final long serialVersionUID = 1;

  private final URI retry;
  private final transient List<String> cookies;

  public ScopeRefusedException(URI retry, List<String> cookies) {
    super(
        "the issuer refuses the scopes email and profile: until the client is allowed them, the"
            + " business unit must confirm every invited account");
    this.retry = retry;
    this.cookies = List.copyOf(cookies);
  }

  /** Where to send the user to sign in with the scope {@code openid} alone. */
  public URI retry() {
    return retry;
  }

  /** The {@code Set-Cookie} values that replace the refused attempt with the new one. */
  public List<String> cookies() {
    return cookies;
  }
}
