package org.candour.deploy.demo;

import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.SavePrivacyNotice;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.privacy.PrivacyNoticeService;

/** Completes and publishes a demo partnership's privacy notice, with plainly fictional details. */
final class DemoPrivacyNotice {
  private static final SavePrivacyNotice NOTICE =
      new SavePrivacyNotice(
          "Example Council (fictional), 1 Example Street, Exampleton",
          "data.protection@example.org or 01632 960 199 (fictional)",
          "This is a fictional example, not legal advice. We carry out reviews as a public task, and use"
              + " sensitive information where that is needed to safeguard children and adults at risk.",
          "In this fictional example, Example Hosting Ltd stores our records in the UK.",
          "",
          true);

  private DemoPrivacyNotice() {}

  static void seed(PrivacyNoticeService notices, TenantUser manager) {
    DemoScriptRunner.requireSuccess(notices.save(manager, NOTICE, CommandOptions.now()));
  }
}
