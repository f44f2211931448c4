package org.candour.domain.body.appointment;

import java.time.LocalDate;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A period in which one person covers for another. Cover grants no permissions beyond the covering
 * person's own.
 *
 * @param until the last day
 */
@Stored
public record CoverPeriod(PersonId by, LocalDate from, LocalDate until) {
  public boolean isActiveOn(LocalDate day) {
    return !day.isBefore(from) && !day.isAfter(until);
  }
}
