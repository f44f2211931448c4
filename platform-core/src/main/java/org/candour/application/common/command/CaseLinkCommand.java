package org.candour.application.common.command;

import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.storage.Stored;

/** A command on the link between a case and another. */
public sealed interface CaseLinkCommand extends Command {

  /** The reference of the other case, as the user typed it. */
  String reference();

  @Stored("LinkCase")
  @CommandLabel("Link a related case")
  record LinkCase(String reference, CaseLinkEvent.Relation reason) implements CaseLinkCommand {}

  @Stored("UnlinkCase")
  @CommandLabel("Unlink a related case")
  record UnlinkCase(String reference) implements CaseLinkCommand {}
}
