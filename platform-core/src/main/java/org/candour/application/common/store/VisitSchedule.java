package org.candour.application.common.store;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Decides which partnerships one background job visits: those that have changed since its last
 * visit, and those whose time has come.
 *
 * <p>It is kept in memory. A node that starts or takes over a job visits every partnership once, so
 * losing it loses no work. Not thread-safe.
 */
public final class VisitSchedule {
  /** The time to give for a visit that failed or left work unfinished. */
  public static final Instant NEXT_ROUND = Instant.MIN;

  /**
   * A slow transaction, or a node whose clock is behind, can commit an entry that is older than the
   * latest. Visits therefore continue for this long after a partnership's last write.
   */
  public static final Duration SETTLING_TIME = Duration.ofMinutes(10);

  private record Visit(PartnershipActivity seen, Instant next) {}

  private final Map<PartnershipId, Visit> visits = new HashMap<>();

  /** Returns the partnerships to visit now. */
  public List<PartnershipActivity> due(List<PartnershipActivity> all, Instant now) {
    return all.stream().filter(activity -> isDue(activity, now)).toList();
  }

  private boolean isDue(PartnershipActivity activity, Instant now) {
    Visit last = visits.get(activity.partnership());
    return last == null || !last.seen().equals(activity) || !now.isBefore(last.next());
  }

  /**
   * Records a visit.
   *
   * @param started an instant no later than the start of the visit
   * @param next when to visit again even if nothing changes
   */
  public void visited(PartnershipActivity activity, Instant started, Instant next) {
    boolean settled =
        started.plus(activity.clockOffset()).isAfter(activity.lastWrite().plus(SETTLING_TIME));
    visits.put(activity.partnership(), new Visit(activity, settled ? next : NEXT_ROUND));
  }

  /**
   * Visits the partnerships that are due.
   *
   * @param visit does the work, and returns when to visit again even if nothing changes
   */
  public void visitDue(
      List<PartnershipActivity> all, Instant now, Function<PartnershipActivity, Instant> visit) {
    due(all, now).forEach(activity -> visited(activity, now, visit.apply(activity)));
  }

  /** Makes a partnership due, for a reason that its activity does not show. */
  public void makeDue(PartnershipId partnership) {
    visits.remove(partnership);
  }
}
