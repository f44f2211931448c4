package org.candour.application.people.organisations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.domain.body.Organisation;

/**
 * The directory as the business unit and the scrutineer see it.
 *
 * @param organisations in order of name, including archived ones
 * @param contacts the contacts by agency or organisation id
 */
public record DirectoryView(
    Caller caller,
    List<Organisation> organisations,
    Map<String, List<OrganisationContact>> contacts) {
  public DirectoryView {
    organisations = List.copyOf(organisations);
    contacts = Map.copyOf(contacts);
  }

  public Optional<Organisation> find(String id) {
    return organisations.stream().filter(organisation -> organisation.id().equals(id)).findFirst();
  }

  public List<OrganisationContact> contactsOf(String id) {
    return contacts.getOrDefault(id, List.of());
  }

  public static boolean isReadableBy(Caller caller) {
    return isManagedBy(caller) || caller.scrutineer();
  }

  static boolean isManagedBy(Caller caller) {
    return caller.inBusinessUnit();
  }

  /** Whether the reader looks after the directory. */
  public boolean canManage() {
    return isManagedBy(caller);
  }

  /** Whether the reader looks after the directory and the partnership is open. */
  public boolean canEdit() {
    return canManage() && !caller.closed();
  }
}
