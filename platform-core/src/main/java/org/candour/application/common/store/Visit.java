package org.candour.application.common.store;

import java.time.Duration;
import java.time.Instant;

/**
 * A background job's last visit to a partnership, which decides when the next is due.
 *
 * @param seen the partnership's activity before the visit
 * @param started an instant no later than the start of the visit
 * @param next when to visit again even if nothing changes
 */
public record Visit(PartnershipActivity seen, Instant started, Instant next) {
  /** The time to give for a visit that failed or left work unfinished. */
  public static final Instant NEXT_ROUND = Instant.MIN;

  /**
   * A slow transaction, or a node whose clock is behind, can commit an entry that is older than the
   * latest. Visits therefore continue for this long after a partnership's last write.
   */
  public static final Duration SETTLING_TIME = Duration.ofMinutes(10);

  /**
   * Describes a visit that has just ended.
   *
   * @param wanted when its work is next due, or {@link #NEXT_ROUND}
   * @param interval how long to wait before repeating unfinished work
   */
  public static Visit of(
      PartnershipActivity seen, Instant started, Instant wanted, Duration interval) {
    boolean settled =
        started.plus(seen.clockOffset()).isAfter(seen.lastWrite().plus(SETTLING_TIME));
    Instant nextRound = started.plus(interval);
    boolean repeat = wanted.equals(NEXT_ROUND) || (!settled && nextRound.isBefore(wanted));
    return new Visit(seen, started, repeat ? nextRound : wanted);
  }

  /**
   * Returns whether another visit is due. A new calendar or policy makes it due at once, and so
   * does a clock that has been put back.
   *
   * @param interval how long new entries wait, so that a busy partnership is not visited constantly
   */
  public boolean isDue(PartnershipActivity activity, Instant now, Duration interval) {
    return !now.isBefore(next)
        || activity.revision() != seen.revision()
        || now.plus(SETTLING_TIME).isBefore(started)
        || (!activity.equals(seen) && isOlderThan(interval, now));
  }

  /** Returns whether at least this long has passed since the visit. */
  public boolean isOlderThan(Duration interval, Instant now) {
    return !now.isBefore(started.plus(interval));
  }
}
