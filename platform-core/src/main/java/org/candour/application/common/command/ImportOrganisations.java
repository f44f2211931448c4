package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * Adds the organisations that are not yet in the directory, and each item's contact.
 *
 * @param handOver whether invitation links are returned to pass on, instead of being emailed
 */
@Stored("ImportOrganisations")
@CommandLabel("Import organisations")
public record ImportOrganisations(List<Item> items, boolean handOver) implements Command {
  public ImportOrganisations {
    items = List.copyOf(items);
  }

  /** An organisation, and perhaps a contact for it. */
  @Stored
  public record Item(OrganisationDetails details, Optional<NewContact> contact) {}
}
