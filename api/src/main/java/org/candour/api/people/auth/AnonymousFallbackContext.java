package org.candour.api.people.auth;

import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContextWrapper;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Lets a request continue unauthenticated if its token is invalid. Never authenticates a caller by
 * itself.
 */
final class AnonymousFallbackContext extends HttpMessageContextWrapper {
  private final Instant now;
  private final Consumer<CredentialValidationResult> accepted;

  /**
   * Wraps the context passed to the application server's JWT mechanism.
   *
   * @param accepted called when the token is valid
   */
  AnonymousFallbackContext(
      HttpMessageContext context, Instant now, Consumer<CredentialValidationResult> accepted) {
    super(context);
    this.now = now;
    this.accepted = accepted;
  }

  /**
   * Removes the principal of an invalid token. The server's mechanism has already added it to the
   * subject, which alone would count as authenticated.
   */
  @Override
  public AuthenticationStatus notifyContainerAboutLogin(CredentialValidationResult result) {
    if (TokenValidator.of(result.getCallerPrincipal(), now)) {
      accepted.accept(result);
      return super.notifyContainerAboutLogin(result);
    }
    getClientSubject().getPrincipals().remove(result.getCallerPrincipal());
    return doNothing();
  }

  @Override
  public AuthenticationStatus responseUnauthorized() {
    return doNothing();
  }
}
