package org.candour.keycloak;

import org.keycloak.authentication.AuthenticationFlowContext;
import org.keycloak.sessions.AuthenticationSessionModel;

/** Sends a sign-in that used neither an app nor a passkey to {@link SecondFactorEnrolment}. */
public final class SecondFactorStep extends AbstractStep {
  @Override
  public String getId() {
    return "candour-require-second-factor";
  }

  @Override
  public String getDisplayType() {
    return "Candour: set up a second factor unless one was used";
  }

  @Override
  public boolean requiresUser() {
    return true;
  }

  @Override
  public void authenticate(AuthenticationFlowContext context) {
    AuthenticationSessionModel attempt = context.getAuthenticationSession();
    if (SecondFactors.used(attempt, SecondFactors.APP, SecondFactors.PASSKEY)) {
      attempt.removeRequiredAction(SecondFactorEnrolment.ID); // left by an abandoned flow
    } else {
      attempt.addRequiredAction(SecondFactorEnrolment.ID);
    }
    context.success();
  }

  @Override
  public void action(AuthenticationFlowContext context) {
    authenticate(context);
  }
}
