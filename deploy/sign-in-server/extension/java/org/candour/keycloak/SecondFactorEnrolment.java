package org.candour.keycloak;

import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.keycloak.Config;
import org.keycloak.authentication.AuthenticatorUtil;
import org.keycloak.authentication.RequiredActionContext;
import org.keycloak.authentication.RequiredActionFactory;
import org.keycloak.authentication.RequiredActionProvider;
import org.keycloak.authentication.authenticators.util.AuthenticatorUtils;
import org.keycloak.credential.CredentialModel;
import org.keycloak.models.KeycloakSession;
import org.keycloak.models.KeycloakSessionFactory;
import org.keycloak.models.RealmModel;
import org.keycloak.models.UserModel;

/**
 * Sets up an authenticator app or a passkey with Keycloak's own actions, and counts that as using
 * it, so that the user need not sign in again. After a recovery code it replaces the lost factor.
 */
public final class SecondFactorEnrolment implements RequiredActionProvider, RequiredActionFactory {
  static final String ID = "candour-second-factor";

  /** The action that sets a factor up, and the authenticator that later asks for it. */
  private record Method(String action, String authenticator) {}

  private static final Method APP = new Method("CONFIGURE_TOTP", "auth-otp-form");
  private static final Method PASSKEY = new Method("webauthn-register", "webauthn-authenticator");

  @Override
  public void requiredActionChallenge(RequiredActionContext context) {
    if (mayEnrol(context)) {
      delegate(context).requiredActionChallenge(context);
    } else {
      refuse(context);
    }
  }

  @Override
  public void processAction(RequiredActionContext context) {
    MultivaluedMap<String, String> fields = context.getHttpRequest().getDecodedFormParameters();
    if (!mayEnrol(context)) {
      refuse(context);
    } else if (fields.containsKey("keep") && isRecovering(context)) {
      context.success();
    } else if (fields.containsKey("factor")) {
      context.getAuthenticationSession().setAuthNote(ID, fields.getFirst("factor"));
      requiredActionChallenge(context);
    } else {
      enrol(context);
    }
  }

  private static void enrol(RequiredActionContext context) {
    UserModel user = context.getUser();
    List<CredentialModel> lost =
        isRecovering(context)
            ? SecondFactors.of(user, SecondFactors.APP, SecondFactors.PASSKEY)
            : List.of();
    delegate(context).processAction(context);
    if (context.getStatus() != RequiredActionContext.Status.SUCCESS) {
      return;
    }
    lost.forEach(factor -> user.credentialManager().removeStoredCredentialById(factor.getId()));
    if (SecondFactors.of(user, SecondFactors.RECOVERY_CODES).isEmpty()) {
      user.addRequiredAction(UserModel.RequiredAction.CONFIGURE_RECOVERY_AUTHN_CODES);
    }
    offerRecoveryCodesLast(user);
    recordUse(context);
    // The next page is rendered with the same attributes.
    context.form().setAttribute("otherFactor", null).setAttribute("recovering", false);
  }

  /** Keycloak asks for the user's first credential, which would now be a recovery code. */
  private static void offerRecoveryCodesLast(UserModel user) {
    for (CredentialModel factor :
        SecondFactors.of(user, SecondFactors.APP, SecondFactors.PASSKEY)) {
      user.credentialManager().moveStoredCredentialTo(factor.getId(), null);
    }
  }

  /** The {@code amr} claim lists the references of the completed steps. */
  private static void recordUse(RequiredActionContext context) {
    RealmModel realm = context.getRealm();
    AuthenticatorUtil.getExecutionsByType(
            realm, realm.getBrowserFlow().getId(), method(context).authenticator())
        .forEach(
            step ->
                AuthenticatorUtils.updateCompletedExecutions(
                    context.getAuthenticationSession(), null, step.getId()));
  }

  /** Checked on every request: a page left open must not add a factor once the user has one. */
  private static boolean mayEnrol(RequiredActionContext context) {
    return isRecovering(context) || !SecondFactors.anyOf(context.getUser());
  }

  private static boolean isRecovering(RequiredActionContext context) {
    return SecondFactors.used(context.getAuthenticationSession(), SecondFactors.RECOVERY_CODES);
  }

  private static void refuse(RequiredActionContext context) {
    context.challenge(
        context.form().setError("secondFactorExists").createErrorPage(Response.Status.FORBIDDEN));
  }

  private static Method method(RequiredActionContext context) {
    return "passkey".equals(context.getAuthenticationSession().getAuthNote(ID)) ? PASSKEY : APP;
  }

  private static RequiredActionProvider delegate(RequiredActionContext context) {
    context
        .form()
        .setAttribute("otherFactor", method(context).equals(APP) ? "passkey" : "app")
        .setAttribute("recovering", isRecovering(context));
    return context.getSession().getProvider(RequiredActionProvider.class, method(context).action());
  }

  @Override
  public String getId() {
    return ID;
  }

  @Override
  public String getDisplayText() {
    return "Candour: set up a second factor";
  }

  @Override
  public RequiredActionProvider create(KeycloakSession session) {
    return this;
  }

  @Override
  public void evaluateTriggers(RequiredActionContext context) {}

  @Override
  public void init(Config.Scope config) {}

  @Override
  public void postInit(KeycloakSessionFactory factory) {}

  @Override
  public void close() {}
}
