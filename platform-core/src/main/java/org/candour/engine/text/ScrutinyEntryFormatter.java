package org.candour.engine.text;

import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;

/** Describes a scrutineer's notes and the responses to them. */
final class ScrutinyEntryFormatter {
  private ScrutinyEntryFormatter() {}

  static EntryText text(ScrutinyEvent event) {
    if (event instanceof ScrutinyNoted scrutinyNoted) {
      return EntryText.of(noteTitle(scrutinyNoted.note()));
    }
    if (event instanceof ChallengeAnswered challengeAnswered) {
      return EntryText.of(
          "Response to the challenge in entry " + challengeAnswered.sequence() + " recorded");
    }
    return EntryText.GENERIC;
  }

  private static String noteTitle(ScrutinyNoted.Note kind) {
    return switch (kind) {
      case OBSERVATION -> "Scrutineer’s observation";
      case CHALLENGE -> "Scrutineer’s challenge";
      case FINDING -> "Scrutineer’s finding";
    };
  }
}
