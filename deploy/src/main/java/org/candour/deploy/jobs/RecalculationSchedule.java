package org.candour.deploy.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.VisitSchedule;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Decides which partnerships to check for deadlines that were calculated with an earlier calendar.
 */
final class RecalculationSchedule {
  /** A command that began before a change may still write a case with the old calendar. */
  private static final Duration AFTER_CHANGE = Duration.ofMinutes(1);

  /**
   * How often to check the partnerships that have changed in any way or started a new day. This
   * finds cases written by a node of an earlier release, and a new policy's bank holidays.
   */
  private static final Duration ROUTINE = Duration.ofHours(1);

  /** Differs from every revision. */
  private static final long UNFINISHED = -1;

  private record State(long revision, Instant watchUntil) {}

  private final Map<PartnershipId, State> states = new HashMap<>();
  private final VisitSchedule routine = new VisitSchedule();
  private Instant nextRoutine = Instant.MIN;

  /** Returns the partnerships to check now, given their calendar revisions. */
  List<PartnershipId> due(
      Map<PartnershipId, Long> revisions,
      Supplier<List<PartnershipActivity>> activity,
      Instant now) {
    states.keySet().retainAll(revisions.keySet());
    Set<PartnershipId> due = new LinkedHashSet<>();
    if (!revisions.isEmpty() && !now.isBefore(nextRoutine)) {
      for (PartnershipActivity changed : routine.due(activity.get(), now)) {
        routine.visited(changed, now, changed.nextDay(now));
        due.add(changed.partnership());
      }
      nextRoutine = now.plus(ROUTINE);
    }
    revisions.forEach(
        (partnership, revision) -> {
          State state = states.get(partnership);
          if (state == null || state.revision() != revision) {
            states.put(
                partnership, new State(revision, state == null ? now : now.plus(AFTER_CHANGE)));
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
