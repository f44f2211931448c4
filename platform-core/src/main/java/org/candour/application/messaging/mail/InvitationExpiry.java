package org.candour.application.messaging.mail;

import java.util.HashMap;
import java.util.Map;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;

/** A link that carries a request lasts longer. Its expiry is stored with it, not in the journal. */
public record InvitationExpiry(PartnershipId partnership, Store.Tx tx) {
  /** Returns the roster with each invitation lasting as long as its longest link. */
  public Roster applyTo(Roster roster) {
    if (roster.invited().values().stream().noneMatch(InvitedPerson::isPending)) {
      return roster;
    }
    Map<PersonId, InvitedPerson> invited = new HashMap<>(roster.invited());
    for (PersonLinkRow link : tx.repository(ProvisioningRepository.class).links(partnership)) {
      InvitedPerson invitee = invited.get(link.person());
      if (invitee != null && invitee.sequence() == link.sequence()) {
        invited.put(link.person(), invitee.extendedTo(link.until()));
      }
    }
    return new Roster(
        roster.names(),
        roster.addresses(),
        roster.contactDetailsByPerson(),
        invited,
        roster.held(),
        roster.accountRequests(),
        roster.accounts());
  }
}
