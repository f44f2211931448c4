package org.candour.application.common.store;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A job's {@link Visit}s in memory, for a job that should look at every partnership once when a
 * node starts or takes it over. Other jobs use {@link VisitRepository}. Not thread-safe.
 */
public final class VisitSchedule {
  private final Map<PartnershipId, Visit> visits = new HashMap<>();

  /** Returns the partnerships to visit now. */
  public List<PartnershipActivity> due(List<PartnershipActivity> all, Instant now) {
    return all.stream().filter(activity -> isDue(activity, now)).toList();
  }

  private boolean isDue(PartnershipActivity activity, Instant now) {
    Visit last = visits.get(activity.partnership());
    return last == null || last.isDue(activity, now, Duration.ZERO);
  }

  /**
   * Records a visit.
   *
   * @param started an instant no later than the start of the visit
   * @param next when to visit again even if nothing changes
   */
  public void visited(PartnershipActivity activity, Instant started, Instant next) {
    visits.put(activity.partnership(), Visit.of(activity, started, next, Duration.ZERO));
  }
}
