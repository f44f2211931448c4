package org.candour.domain.body.appointment;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/**
 * A period in which a person is away from work. It changes no one's permissions.
 *
 * @param by who covers for them; empty if no one does
 * @param until the last day
 */
@Stored
public record AwayPeriod(Optional<PersonId> by, LocalDate from, LocalDate until) {
  /** Creates a period with cover. */
  public AwayPeriod(PersonId by, LocalDate from, LocalDate until) {
    this(Optional.of(by), from, until);
  }

  public boolean isActiveOn(LocalDate day) {
    return !day.isBefore(from) && !day.isAfter(until);
  }

  public Optional<CoverPeriod> cover() {
    return by.map(person -> new CoverPeriod(person, from, until));
  }
}
