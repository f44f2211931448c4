package org.candour.deploy.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Decides which partnerships to check for deadlines that were calculated with an earlier calendar.
 */
final class RecalculationSchedule {
  /** A command that began before a change may still write a case with the old calendar. */
  private static final Duration AFTER_CHANGE = Duration.ofMinutes(1);

  /** Differs from every revision. */
  private static final long UNFINISHED = -1;

  private record State(long revision, Instant watchUntil) {}

  private final Map<PartnershipId, State> states = new HashMap<>();

  /**
   * Returns the partnerships to check now, given their calendar revisions. One that this node sees
   * for the first time is left to {@link DeadlineCheckJob}, which knows whether it has changed.
   */
  List<PartnershipId> due(Map<PartnershipId, Long> revisions, Instant now) {
    states.keySet().retainAll(revisions.keySet());
    List<PartnershipId> due = new ArrayList<>();
    revisions.forEach(
        (partnership, revision) -> {
          State state = states.get(partnership);
          if (state == null) {
            states.put(partnership, new State(revision, now));
          } else if (state.revision() != revision) {
            states.put(partnership, new State(revision, now.plus(AFTER_CHANGE)));
            due.add(partnership);
          } else if (now.isBefore(state.watchUntil())) {
            due.add(partnership);
          }
        });
    return List.copyOf(due);
  }

  /** Checks a partnership again in the next round, because its work is unfinished. */
  void retry(PartnershipId partnership) {
    states.put(partnership, new State(UNFINISHED, Instant.MIN));
  }
}
