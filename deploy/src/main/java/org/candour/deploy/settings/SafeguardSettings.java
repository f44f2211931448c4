package org.candour.deploy.settings;

import java.util.ArrayList;
import java.util.List;

/**
 * Validates the safeguards that are off unless they are configured. The application enforces them.
 */
public final class SafeguardSettings {
  private SafeguardSettings() {}

  /** Returns a startup warning for each that a real service lacks. */
  public static List<String> warnings(LauncherSettings settings) throws StartupException {
    List<String> warnings = new ArrayList<>();
    if (!settings.flag("candour.sign-in.mfa", false)) {
      warnings.add(
          "Warning: multi-factor authentication is not checked, so a password alone may give access."
              + " Set candour.sign-in.mfa=true once the OIDC provider reports it (see docs/sign-in.md).");
    }
    if (!settings.flag("candour.api.strict", false)) {
      warnings.add(
          "Warning: clients of earlier API versions can record what the pages refuse, such as a sign-off"
              + " without a report. Set candour.api.strict=true once they are ready (see docs/settings.md).");
    }
    if (settings.find("candour.files.scanner").isEmpty()) {
      warnings.add(
          "Warning: uploaded files are not scanned for viruses. Set candour.files.scanner (see docs/settings.md).");
    }
    if (settings.find("candour.support.contact").isEmpty()) {
      warnings.add(
          "Warning: users who are refused are not told whom to ask. Set candour.support.contact (see docs/settings.md).");
    }
    boolean demo = settings.find("mp.jwt.verify.issuer").isEmpty();
    return demo ? List.of() : warnings;
  }
}
