package org.candour.casework.meetings;

import java.time.Instant;
import java.util.List;
import org.candour.criteria.Value;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening.ChallengeAnswered;
import org.candour.journal.Happening.ScrutinyNoted;
import org.candour.time.When;

/**
 * An unanswered challenge from a scrutineer, shown to the decision makers.
 *
 * @param text the scrutineer's text; empty if erased
 */
public record Challenge(long place, When since, String text) {

  /** Returns the unanswered challenges in a case journal. */
  public static List<Challenge> unanswered(List<Entry> journal) {
    List<KnownEntry> known =
        KnownEntry.upTo(Instant.MAX, journal).stream().filter(KnownEntry::stands).toList();
    List<Long> answered =
        known.stream()
            .map(KnownEntry::what)
            .filter(ChallengeAnswered.class::isInstance)
            .map(what -> ((ChallengeAnswered) what).place())
            .toList();
    return known.stream()
        .filter(
            k -> k.what() instanceof ScrutinyNoted n && n.note() == ScrutinyNoted.Note.CHALLENGE)
        .filter(k -> !answered.contains(k.place()))
        .map(k -> new Challenge(k.place(), k.happened(), text(k)))
        .toList();
  }

  private static String text(KnownEntry known) {
    Value value = known.what().answers().get(ScrutinyNoted.TEXT);
    return value != null && value.open() instanceof Value.Text text ? text.text() : "";
  }
}
