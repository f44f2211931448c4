package org.candour.application.people.organisations;

import java.util.Optional;
import org.candour.domain.tenancy.PersonId;

/**
 * A person with a current role at an agency or organisation.
 *
 * @param invited whether they have yet to accept their invitation, and so cannot sign in
 */
public record OrganisationContact(
    PersonId person,
    String name,
    Optional<String> address,
    Optional<String> telephone,
    boolean invited) {

  /** Returns the name with the telephone number, noting a pending invitation. */
  public String label() {
    return name + telephone.map(number -> ", " + number).orElse("") + (invited ? " (invited)" : "");
  }
}
