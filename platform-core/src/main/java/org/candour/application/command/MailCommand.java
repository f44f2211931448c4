package org.candour.application.command;

import org.candour.domain.storage.Stored;

/** A command on email notifications. */
public sealed interface MailCommand extends Command {
  /** Chooses between a daily digest and individual emails. */
  @Stored("ChooseMail")
  @CommandLabel("Choose how they are told by mail")
  record ChooseMail(boolean daily) implements MailCommand {}

  /** Retries a failed email, identified by its id. */
  @Stored("SendAgain")
  @CommandLabel("Send a mail again")
  record SendAgain(String mail) implements MailCommand {}
}
