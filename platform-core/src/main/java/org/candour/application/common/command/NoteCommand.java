package org.candour.application.common.command;

import org.candour.domain.storage.Stored;

/** A command on a case's shared notes. */
public sealed interface NoteCommand extends Command {

  /** Adds a note that the full readers of the case can see. */
  @Stored("AddCaseNote")
  @CommandLabel("Add a shared case note")
  record AddCaseNote(String text) implements NoteCommand {}
}
