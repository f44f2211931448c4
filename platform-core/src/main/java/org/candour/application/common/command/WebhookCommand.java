package org.candour.application.common.command;

import java.util.Set;
import org.candour.domain.storage.Stored;

/** A command on the webhooks that are notified when a case changes. */
public sealed interface WebhookCommand extends Command {
  /**
   * Registers a webhook for changes to the cases the caller can access.
   *
   * @param kinds the codes of the change kinds; empty means all
   */
  @Stored("TellProgram")
  @CommandLabel("Add an integration")
  record RegisterWebhook(String address, Set<String> kinds) implements WebhookCommand {
    /** Omits the URL, which may contain credentials. */
    @Override
    public String toString() {
      return "TellProgram" + kinds;
    }
  }

  /** Rotates a webhook's secret. The old secret remains valid for one day. */
  @Stored("RenewCallbackSecret")
  @CommandLabel("Create a new secret for an integration")
  record RotateWebhookSecret(@Stored("callback") String webhook) implements WebhookCommand {}

  @Stored("TellProgramNoMore")
  @CommandLabel("Remove an integration")
  record DisableWebhook(@Stored("callback") String webhook) implements WebhookCommand {}

  /** Retries a failed webhook message, identified by its id. */
  @Stored("TellProgramAgain")
  @CommandLabel("Resend a notification to an integration")
  record RetryWebhookMessage(String change) implements WebhookCommand {}
}
