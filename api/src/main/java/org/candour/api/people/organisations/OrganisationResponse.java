package org.candour.api.people.organisations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.people.PeopleResponse;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.body.Organisation;

/**
 * A named organisation with its contacts.
 *
 * @param id its id, which is accepted wherever an agency id is
 * @param link the invitation link of a contact just added, if the service sends no email
 */
public record OrganisationResponse(
    String id,
    String agency,
    String name,
    Optional<String> location,
    String displayName,
    Optional<String> mailbox,
    Optional<String> telephone,
    boolean archived,
    List<OrganisationContact> contacts,
    Optional<ReferrerResponse> referrer,
    Optional<PeopleResponse.InvitationLinkResponse> link)
    implements JsonResponse {

  /** The unconfirmed details of the person who referred for it. */
  public record ReferrerResponse(String name, String address, String telephone) {}

  static OrganisationResponse of(
      Organisation organisation,
      DirectoryView view,
      Map<String, NewContact> referrers,
      Optional<IssuedInvitationLink> link) {
    return new OrganisationResponse(
        organisation.id(),
        organisation.agency(),
        organisation.name(),
        Optional.of(organisation.location()).filter(location -> !location.isEmpty()),
        organisation.displayName(),
        organisation.mailbox(),
        organisation.telephone(),
        organisation.archived(),
        view.contactsOf(organisation.id()),
        Optional.ofNullable(referrers.get(organisation.id()))
            .map(
                given ->
                    new ReferrerResponse(
                        given.name(), given.address(), given.telephone().orElse(""))),
        link.map(PeopleResponse.InvitationLinkResponse::of));
  }
}
