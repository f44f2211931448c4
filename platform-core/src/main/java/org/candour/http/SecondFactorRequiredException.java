package org.candour.http;

import java.net.URI;
import java.util.List;

/**
 * Thrown when a valid sign-in shows no second factor. That is normal straight after a user has
 * registered, reset their password or set up an authenticator app, so they may sign in again.
 */
public final class SecondFactorRequiredException extends Exception {
  private static final long serialVersionUID = 1;

  private final URI retry;
  private final transient List<String> cookies;

  /** The message is logged and must not contain personal data. */
  public SecondFactorRequiredException(String message, URI retry, List<String> cookies) {
    super(message);
    this.retry = retry;
    this.cookies = List.copyOf(cookies);
  }

  /** Where the provider asks the user for their credentials again. */
  public URI retry() {
    return retry;
  }

  /** The {@code Set-Cookie} values that replace the refused attempt with the new one. */
  public List<String> cookies() {
    return cookies;
  }
}
