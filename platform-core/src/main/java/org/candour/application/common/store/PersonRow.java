package org.candour.application.common.store;

import java.util.Optional;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.tenancy.PersonId;

/**
 * A person's details in a partnership.
 *
 * @param address their work email address, if known
 * @param telephone their telephone number as entered, if known
 * @param away when they are away and who covers, which may already have ended
 * @param account the account that they have moved to, if any
 */
public record PersonRow(
    PersonId person,
    String name,
    Optional<String> address,
    Optional<String> telephone,
    Optional<AwayPeriod> away,
    Optional<PersonId> account) {

  /** Creates a person without a telephone number or cover. */
  public PersonRow(PersonId person, String name, Optional<String> address) {
    this(person, name, address, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Creates a person without an email address. */
  public PersonRow(PersonId person, String name) {
    this(person, name, Optional.empty());
  }
}
