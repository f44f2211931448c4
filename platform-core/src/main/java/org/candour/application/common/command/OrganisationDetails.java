package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.body.Organisation;
import org.candour.domain.storage.Stored;

/**
 * The details of a named organisation.
 *
 * @param agency the id of the framework's agency that it is listed under
 * @param location the town or postcode; may be empty unless another has the same name
 */
@Stored
public record OrganisationDetails(
    String agency,
    String name,
    String location,
    Optional<String> mailbox,
    Optional<String> telephone) {
  public String displayName() {
    return Organisation.displayName(name, location);
  }
}
