package org.candour.application.cases;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.progress.ReviewOutcome;

/** Maps a scrutineer's notes, and the responses to them, to events. */
final class ScrutinyEventMapper {
  private ScrutinyEventMapper() {}

  static JournalEvent eventFor(ScrutinyCommand command, Supplier<LoadedCase> loaded) {
    if (command instanceof ScrutinyCommand.NoteScrutiny noteScrutiny) {
      return new ScrutinyEvent.ScrutinyNoted(
          noteScrutiny.note(), noteScrutiny.about(), text(noteScrutiny.text()));
    }
    if (command instanceof ScrutinyCommand.AnswerChallenge answerChallenge) {
      return new ScrutinyEvent.ChallengeAnswered(
          answerChallenge.sequence(), text(answerChallenge.text()));
    }
    if (command instanceof ScrutinyCommand.DecideAgain again) {
      return reopening(again, loaded.get());
    }
    if (command instanceof ScrutinyCommand.RecordPanelDisagreement disagreement) {
      String decision =
          loaded
              .get()
              .assessment()
              .review(disagreement.review())
              .flatMap(ReviewOutcome::of)
              .map(outcome -> outcome.decision().step().id())
              .orElse("");
      return new ScrutinyEvent.DecisionChallenged(
          disagreement.review(), decision, Optional.empty(), text(disagreement.text()));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  /** The validator refuses one that names no decision. */
  private static JournalEvent reopening(ScrutinyCommand.DecideAgain command, LoadedCase loaded) {
    ReviewStepKey decision =
        Challenges.in(loaded.caseFile(), loaded.assessment())
            .find(command.sequence())
            .flatMap(Challenge::decision)
            .orElse(new ReviewStepKey("", ""));
    return new ScrutinyEvent.DecisionReopened(
        decision.review(), decision.step(), command.sequence(), text(command.text()));
  }

  static Map<String, Value> text(String text) {
    return Map.of(ScrutinyEvent.ScrutinyNoted.TEXT, new Value.Text(text));
  }
}
