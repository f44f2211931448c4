package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** A command from a person who has no access to the case yet. */
public sealed interface AccessRequestCommand extends Command {
  /** Requests access to the case with the given reference, which need not exist. */
  @Stored("AskAccess")
  @CommandLabel("Request access to a case")
  record RequestAccess(String reference, String reason) implements AccessRequestCommand {}
}
