package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a duty that belongs to no review. */
public sealed interface DutyCommand extends Command {
  /** Records that a duty outside any review was done. */
  @Stored("DoDuty")
  @CommandLabel("Complete a recurring task")
  record DoDuty(String duty, Optional<String> note) implements DutyCommand {}

  /** Withdraws a duty's completion, identified by the entry's sequence number. */
  @Stored("TakeBackDuty")
  @CommandLabel("Withdraw a completed recurring task")
  record TakeBackDuty(String duty, long place) implements DutyCommand {}
}
