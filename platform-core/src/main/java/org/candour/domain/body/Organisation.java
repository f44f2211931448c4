package org.candour.domain.body;

import java.util.Optional;
import java.util.Set;

/**
 * An individual school, surgery, trust or provider in a partnership's directory.
 *
 * @param id the permanent id, which is used wherever an agency id is
 * @param agency the id of the framework's agency that it is listed under
 * @param location the town or postcode that tells it from a namesake; may be empty
 * @param mailbox the team mailbox, which is notified of requests and reminders
 * @param archived whether it is no longer offered when agencies are asked
 */
public record Organisation(
    String id,
    String agency,
    String name,
    String location,
    Optional<String> mailbox,
    Optional<String> telephone,
    boolean archived) {

  /** Returns the name with the location, which is unique in the partnership. */
  public String displayName() {
    return location.isEmpty() ? name : name + " (" + location + ")";
  }

  /**
   * Returns the organisation as a party to cases. It inherits no tags: a surgery listed under a
   * safeguarding partner has none of that partner's duties or rights.
   */
  public Agency asAgency() {
    return new Agency(id, displayName(), Set.of(), Optional.empty(), Optional.of(agency));
  }
}
