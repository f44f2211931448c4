package org.candour.api.auth;

import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContextWrapper;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import java.time.Instant;

/**
 * Lets a request continue unauthenticated if its token is invalid. Never authenticates a caller by
 * itself.
 */
final class AnonymousFallbackContext extends HttpMessageContextWrapper {
  private final Instant now;
  private final Runnable refused;

  /**
   * Wraps the context passed to the application server's JWT mechanism.
   *
   * @param refused called when the token is invalid
   */
  AnonymousFallbackContext(HttpMessageContext context, Instant now, Runnable refused) {
    super(context);
    this.now = now;
    this.refused = refused;
  }

  /**
   * Removes the principal of an invalid token. The server's mechanism has already added it to the
   * subject, which alone would count as authenticated.
   */
  @Override
  public AuthenticationStatus notifyContainerAboutLogin(CredentialValidationResult result) {
    if (TokenValidator.of(result.getCallerPrincipal(), now)) {
      return super.notifyContainerAboutLogin(result);
    }
    refused.run();
    getClientSubject().getPrincipals().remove(result.getCallerPrincipal());
    return doNothing();
  }

  @Override
  public AuthenticationStatus responseUnauthorized() {
    refused.run();
    return doNothing();
  }
}
