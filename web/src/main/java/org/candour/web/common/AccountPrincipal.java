package org.candour.web.common;

import java.security.Principal;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** A signed-in account, which can be a different person in each partnership. */
record AccountPrincipal(PersonId account, PartnershipService partnerships) implements Principal {
  @Override
  public String getName() {
    return account.value();
  }

  TenantUser in(PartnershipId partnership) {
    return partnerships.signedIn(partnership, account);
  }
}
