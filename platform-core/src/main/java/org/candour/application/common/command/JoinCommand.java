package org.candour.application.common.command;

import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command from an invited person who is not yet in the partnership. */
public sealed interface JoinCommand extends Command {
  /** Accepts an invitation as the signed-in user. */
  @Stored("ComeIn")
  @CommandLabel("Accept an invitation")
  record AcceptInvitation(PersonId invited) implements JoinCommand {}
}
