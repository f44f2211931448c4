package org.candour.application.meetings;

import java.util.List;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.time.EventTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * An unanswered challenge from a scrutineer, shown to the decision makers.
 *
 * @param text the scrutineer's text; empty if erased
 */
public record Challenge(long sequence, EventTime since, String text) {

  /** Returns the unanswered challenges in a case journal. */
  public static List<Challenge> unanswered(List<JournalEntry> journal) {
    List<KnownEntry> known = Journal.of(journal).active().toList();
    List<Long> answered =
        known.stream()
            .map(KnownEntry::event)
            .filter(ChallengeAnswered.class::isInstance)
            .map(event -> ((ChallengeAnswered) event).place())
            .toList();
    return known.stream()
        .filter(
            k -> k.event() instanceof ScrutinyNoted n && n.note() == ScrutinyNoted.Note.CHALLENGE)
        .filter(k -> !answered.contains(k.sequence()))
        .map(k -> new Challenge(k.sequence(), k.happened(), text(k)))
        .toList();
  }

  private static String text(KnownEntry known) {
    Value value = known.event().answers().get(ScrutinyNoted.TEXT);
    return value != null && value.open() instanceof Value.Text text ? text.text() : "";
  }
}
