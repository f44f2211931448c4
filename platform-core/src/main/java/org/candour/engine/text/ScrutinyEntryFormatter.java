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
    if (event instanceof ScrutinyEvent.DecisionChallenged challenged) {
      return EntryText.of(
          challenged
              .audit()
              .map(audit -> "Audit " + audit + " disagreed with the decision")
              .orElse("The national Panel disagreed with the decision"));
    }
    if (event instanceof ScrutinyEvent.DecisionReopened reopened) {
      return EntryText.of(
          "Decision to be made again, in response to the challenge in entry "
              + reopened.sequence());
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
