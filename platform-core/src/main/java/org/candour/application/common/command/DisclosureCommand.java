package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** A command on text that the disclosure check referred to the business unit. */
public sealed interface DisclosureCommand extends Command {
  /** Confirms that the text can be shared. */
  @Stored("ConfirmMatches")
  @CommandLabel("Confirm that text can be shared")
  record ConfirmMatches(String item, String reason) implements DisclosureCommand {}
}
