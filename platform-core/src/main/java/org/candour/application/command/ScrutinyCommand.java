package org.candour.application.command;

import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.storage.Stored;

/** A command that adds or responds to a scrutineer's note. */
public sealed interface ScrutinyCommand extends CaseCommand {
  /** Records a scrutineer's note on a case. */
  @Stored("NoteScrutiny")
  @CommandLabel("Add a note of the scrutineer")
  record NoteScrutiny(Note note, String text) implements ScrutinyCommand {}

  /** Responds to the scrutineer's challenge with the given sequence number. */
  @Stored("AnswerChallenge")
  @CommandLabel("Answer a note of the scrutineer")
  record AnswerChallenge(long place, String text) implements ScrutinyCommand {}
}
