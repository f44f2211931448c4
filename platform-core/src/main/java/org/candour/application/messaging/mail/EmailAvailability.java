package org.candour.application.messaging.mail;

import jakarta.inject.Inject;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.admin.SandboxId;
import org.eclipse.microprofile.config.Config;

/**
 * Says whether emails are really sent, so that nothing claims that one went out when it did not.
 */
@SingletonBean
public class EmailAvailability {
  private final boolean server;

  @Inject
  public EmailAvailability(Config config) {
    this.server = config.getOptionalValue("candour.mail.host", String.class).isPresent();
  }

  /**
   * Whether a mail server is configured. Without one, invitation links are handed to the sender.
   */
  public boolean hasServer() {
    return server;
  }

  /** Returns false without a mail server, and in a practice area. */
  public boolean isEnabled(Caller caller) {
    return server && !SandboxId.isSandbox(caller.user().partnership());
  }
}
