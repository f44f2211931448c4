package org.candour.engine.ruling;

import java.util.List;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Stamp;
import org.candour.journal.Subject;
import org.candour.time.WorkingCalendar;

/**
 * Builds a journal entry from a validated event, with its author, times and the framework and
 * calendar versions used.
 */
public record Writing(
    Proposal proposal, Asking asking, Framework framework, WorkingCalendar calendar) {

  /** Builds the next entry of a journal. */
  public Entry entry(Subject subject, List<Entry> journal, Happening what, Judgement judgement) {
    Stamp stamp =
        new Stamp(
            proposal.happened(),
            proposal.now(),
            proposal.by(),
            proposal.basis(),
            framework.version(),
            calendar.version());
    return new Entry(subject, journal.size() + 1L, stamp, what, judgement.verdict(asking));
  }
}
