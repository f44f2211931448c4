package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a partnership's directory of named organisations. */
public sealed interface OrganisationCommand extends Command {
  /**
   * Adds an organisation, optionally with its first contact.
   *
   * @param handOver whether an invitation link is returned to pass on, instead of being emailed
   */
  @Stored("AddOrganisation")
  @CommandLabel("Add an organisation")
  record AddOrganisation(
      OrganisationDetails details, Optional<NewContact> contact, boolean handOver)
      implements OrganisationCommand {}

  /** Replaces an organisation's details, and archives or restores it. */
  @Stored("ChangeOrganisation")
  @CommandLabel("Change an organisation")
  record ChangeOrganisation(String organisation, OrganisationDetails details, boolean archived)
      implements OrganisationCommand {}

  /** Adds a contact to an organisation, inviting them if they are new to the partnership. */
  @Stored("AddContact")
  @CommandLabel("Add a contact to an organisation")
  record AddContact(String organisation, NewContact contact, boolean handOver)
      implements OrganisationCommand {}
}
