package org.candour.application.cases;

import java.util.Map;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ScrutinyEvent;

/** Maps a scrutineer's notes, and the responses to them, to events. */
final class ScrutinyEventMapper {
  private ScrutinyEventMapper() {}

  static JournalEvent eventFor(ScrutinyCommand command) {
    if (command instanceof ScrutinyCommand.NoteScrutiny noteScrutiny) {
      return new ScrutinyEvent.ScrutinyNoted(
          noteScrutiny.note(), noteScrutiny.about(), text(noteScrutiny.text()));
    }
    if (command instanceof ScrutinyCommand.AnswerChallenge answerChallenge) {
      return new ScrutinyEvent.ChallengeAnswered(
          answerChallenge.sequence(), text(answerChallenge.text()));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  static Map<String, Value> text(String text) {
    return Map.of(ScrutinyEvent.ScrutinyNoted.TEXT, new Value.Text(text));
  }
}
