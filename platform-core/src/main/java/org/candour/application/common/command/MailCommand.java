package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** A command on email notifications. */
public sealed interface MailCommand extends Command {
  /** Chooses between a daily digest and individual emails. */
  @Stored("ChooseMail")
  @CommandLabel("Change email preferences")
  record SetEmailPreference(boolean daily) implements MailCommand {}

  /** Retries a failed email, identified by its id. */
  @Stored("SendAgain")
  @CommandLabel("Resend an email")
  record RetryEmail(String mail) implements MailCommand {}
}
