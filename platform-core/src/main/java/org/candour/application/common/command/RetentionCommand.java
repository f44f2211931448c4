package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** A command on the retention of a case or a meeting. */
public sealed interface RetentionCommand extends Command {
  /** Places a hold that prevents a record from being erased. */
  @Stored("PlaceHold")
  @CommandLabel("Place a legal hold")
  record PlaceHold(String reason) implements RetentionCommand {}

  /** Lifts a hold. */
  @Stored("LiftHold")
  @CommandLabel("Lift a legal hold")
  record LiftHold(String reason) implements RetentionCommand {}

  /** Erases all personal data in a record whose retention period has ended. */
  @Stored("EraseRecord")
  @CommandLabel("Erase a record that is due for disposal")
  record EraseRecord() implements RetentionCommand {}
}
