package org.candour.application.meetings;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Offer.Act;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * An unanswered challenge from a scrutineer, shown to the decision makers.
 *
 * @param text the scrutineer's text; empty if erased
 */
public record Challenge(long sequence, EventTime since, String text) {

  /** Returns the unanswered challenges in a case journal. */
  public static List<Challenge> unanswered(List<JournalEntry> entries) {
    Journal journal = Journal.of(entries);
    List<Long> answered =
        journal.active(ChallengeAnswered.class).map(ChallengeAnswered::place).toList();
    return journal
        .active()
        .filter(
            entry ->
                entry.event() instanceof ScrutinyNoted noted
                    && noted.note() == ScrutinyNoted.Note.CHALLENGE)
        .filter(entry -> !answered.contains(entry.sequence()))
        .map(entry -> new Challenge(entry.sequence(), entry.happened(), text(entry)))
        .toList();
  }

  /**
   * Whether the reader may answer a challenge: the business unit, or a user with a decision to
   * take.
   */
  public static boolean canAnswer(CaseView view) {
    return view.caller().canManageCases()
        || view.assignedTasks().stream()
            .anyMatch(task -> task.act() == Act.DECIDE || task.act() == Act.SETTLE_DISAGREEMENT);
  }

  private static String text(KnownEntry known) {
    Value value = known.event().answers().get(ScrutinyNoted.TEXT);
    return value != null && value.open() instanceof Value.Text text ? text.text() : "";
  }
}
