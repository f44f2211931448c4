package org.candour.web.messaging.mail;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.admin.SandboxId;
import org.eclipse.microprofile.config.Config;

/** Tells pages whether emails are really sent, so that none claims one went out when it did not. */
@ApplicationScoped
public class EmailAvailability {
  @Inject Config config;

  /** Returns false if no mail server is configured, and in a practice area. */
  public boolean isEnabled(Caller caller) {
    return config.getOptionalValue("candour.mail.host", String.class).isPresent()
        && !SandboxId.isSandbox(caller.user().partnership());
  }
}
