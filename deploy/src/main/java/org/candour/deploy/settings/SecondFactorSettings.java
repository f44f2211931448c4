package org.candour.deploy.settings;

import java.util.Optional;

/** Validates the setting that requires multi-factor authentication. The application enforces it. */
public final class SecondFactorSettings {
  private static final String REQUIRED = "candour.sign-in.mfa";

  private SecondFactorSettings() {}

  /** Returns the startup warning, if a real service accepts a password alone. */
  public static Optional<String> warning(LauncherSettings settings) throws StartupException {
    boolean required = settings.flag(REQUIRED, false);
    boolean demo = settings.find("mp.jwt.verify.issuer").isEmpty();
    return required || demo
        ? Optional.empty()
        : Optional.of(
            "Warning: multi-factor authentication is not checked, so a password alone may give access. Set "
                + REQUIRED
                + "=true once the OIDC provider reports it (see docs/sign-in.md).");
  }
}
