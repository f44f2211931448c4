package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.storage.Stored;

/** A command that adds or responds to a scrutineer's note. */
public sealed interface ScrutinyCommand extends CaseCommand {
  /** Records a scrutineer's note on a case. */
  @Stored("NoteScrutiny")
  @CommandLabel("Add a scrutiny note")
  record NoteScrutiny(Note note, String text, Optional<ChallengeSubject> about)
      implements ScrutinyCommand {}

  /** Responds to the scrutineer's challenge with the given sequence number. */
  @Stored("AnswerChallenge")
  @CommandLabel("Respond to a scrutineer’s challenge")
  record AnswerChallenge(@Stored("place") long sequence, String text) implements ScrutinyCommand {}

  /** Answers the disagreement with the given sequence number by sending its decision back. */
  @Stored("DecideAgain")
  @CommandLabel("Answer a challenge by deciding again")
  record DecideAgain(@Stored("place") long sequence, String text) implements ScrutinyCommand {}

  /** Records that the national Panel disagrees with a review's decision. */
  @Stored("RecordPanelDisagreement")
  @CommandLabel("Record that the national Panel disagrees")
  record RecordPanelDisagreement(String review, String text) implements ScrutinyCommand {}
}
