package org.candour.engine.decisions;

import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.Sitting;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Applies later attendance corrections to the meeting that an entry relies on. */
public final class CorrectedSitting {
  private CorrectedSitting() {}

  /** Returns the corrected sitting, with the votes as originally cast. */
  public static Sitting of(KnownEntry entry, Sitting original, Journal journal) {
    return journal
        .activeEntries(AttendanceCorrected.class)
        .filter(later -> later.sequence() > entry.sequence())
        .map(later -> (AttendanceCorrected) later.event())
        .filter(a -> original.isOf(a.body(), a.meeting(), a.item()))
        .map(AttendanceCorrected::sitting)
        .reduce((a, b) -> b)
        .map(s -> s.voting(original.votes()))
        .orElse(original);
  }
}
