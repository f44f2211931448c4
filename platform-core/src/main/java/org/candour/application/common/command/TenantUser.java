package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * The calling user and their partnership (the tenant). It is established once per request and
 * passed to every call.
 *
 * @param account the signed-in account that was resolved to the person. Each transaction checks
 *     that it is still theirs. Empty if the service acts for the person.
 */
public record TenantUser(PartnershipId partnership, PersonId person, Optional<PersonId> account) {
  /** Creates a user whose identity does not come from a sign-in. */
  public TenantUser(PartnershipId partnership, PersonId person) {
    this(partnership, person, Optional.empty());
  }
}
