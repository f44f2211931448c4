package org.candour.application.common.store;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/**
 * A marker that changes whenever a partnership's journals, policy, calendar or clock do.
 *
 * @param lastWrite when its latest entry or calendar was recorded, by its own clock
 * @param revision rises with the changes that need not write an entry, such as closing it
 * @param clockOffset how far its clock is ahead; zero except in a sandbox
 */
public record PartnershipActivity(
    PartnershipId partnership, Instant lastWrite, long revision, Duration clockOffset) {
  /** Returns when the partnership's clock next shows this time of day. */
  public Instant next(LocalTime time, Instant now) {
    Instant local = now.plus(clockOffset);
    ZonedDateTime today = LondonTime.dayOf(local).atTime(time).atZone(LondonTime.LONDON);
    return (today.toInstant().isAfter(local) ? today : today.plusDays(1))
        .toInstant()
        .minus(clockOffset);
  }

  /** Returns when the partnership's next day starts. */
  public Instant nextDay(Instant now) {
    return next(LocalTime.MIDNIGHT, now);
  }
}
