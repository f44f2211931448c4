package org.candour.application.people;

import java.util.Optional;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.InvitedPerson;

/**
 * A person who has just been made a contact, or invited again.
 *
 * @param name their name in the partnership, which for a known person may not be the one typed
 * @param invitationIssued whether an invitation was emailed, or a link made, just now
 * @param link their invitation link, if it has to be passed on by hand
 */
public record EnrolledContact(
    String agency,
    PersonId person,
    String name,
    boolean invitationIssued,
    Optional<IssuedInvitationLink> link) {
  /** Returns whether they have yet to accept an invitation. */
  public boolean invited() {
    return InvitedPerson.isProvisional(person);
  }
}
