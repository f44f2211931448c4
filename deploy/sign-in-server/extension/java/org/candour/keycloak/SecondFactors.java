package org.candour.keycloak;

import java.util.List;
import java.util.stream.Stream;
import org.keycloak.authentication.AuthenticatorUtil;
import org.keycloak.credential.CredentialModel;
import org.keycloak.models.UserModel;
import org.keycloak.models.credential.OTPCredentialModel;
import org.keycloak.models.credential.RecoveryAuthnCodesCredentialModel;
import org.keycloak.models.credential.WebAuthnCredentialModel;
import org.keycloak.sessions.AuthenticationSessionModel;

/** Which second factors a user has, and which a sign-in attempt has used. */
final class SecondFactors {
  static final String APP = OTPCredentialModel.TYPE;
  static final String PASSKEY = WebAuthnCredentialModel.TYPE_TWOFACTOR;
  static final String RECOVERY_CODES = RecoveryAuthnCodesCredentialModel.TYPE;

  private SecondFactors() {}

  static boolean anyOf(UserModel user) {
    return !of(user, APP, PASSKEY, RECOVERY_CODES).isEmpty();
  }

  static List<CredentialModel> of(UserModel user, String... types) {
    return Stream.of(types)
        .flatMap(user.credentialManager()::getStoredCredentialsByTypeStream)
        .toList();
  }

  static boolean used(AuthenticationSessionModel attempt, String... types) {
    return Stream.of(types).anyMatch(AuthenticatorUtil.getAuthnCredentials(attempt)::contains);
  }
}
