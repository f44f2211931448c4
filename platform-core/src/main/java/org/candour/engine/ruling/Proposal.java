package org.candour.engine.ruling;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.body.Actor;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.time.At;
import org.candour.time.When;

/**
 * A request to append events to a journal.
 *
 * @param what one or more events, accepted together or not at all
 * @param happened when they occurred; for an act it must be now
 * @param now the time of the request
 * @param why the reason given for overriding a rule that requires one
 */
public record Proposal(
    List<Happening> what, When happened, Instant now, Actor by, Basis basis, Optional<String> why) {
  public Proposal {
    what = List.copyOf(what);
  }

  /**
   * Returns a copy recorded no earlier than the journal's last entry, so that recording times never
   * go backwards within a chain. An event time of "now" moves with it.
   */
  public Proposal notBefore(List<Entry> journal) {
    if (journal.isEmpty() || !journal.get(journal.size() - 1).stamp().recorded().isAfter(now)) {
      return this;
    }
    Instant recorded = journal.get(journal.size() - 1).stamp().recorded();
    When then = happened.equals(new At(now)) ? new At(recorded) : happened;
    return new Proposal(what, then, recorded, by, basis, why);
  }
}
