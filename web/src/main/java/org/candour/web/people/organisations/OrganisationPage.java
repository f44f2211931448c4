package org.candour.web.people.organisations;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.request.Caller;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.domain.body.Organisation;
import org.candour.domain.form.Option;
import org.candour.web.common.form.FormData;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.people.PeopleUrls;

/**
 * View model of one organisation: its contacts, and the forms that change it.
 *
 * @param editable whether the user may change it
 * @param links the invitation link just made, if it has to be passed on by hand
 */
public record OrganisationPage(
    String id,
    String name,
    String agency,
    String mailbox,
    String telephone,
    String referrer,
    boolean archived,
    boolean editable,
    String action,
    List<ContactRow> contacts,
    List<Option> agencies,
    List<InvitationLinkPage> links) {

  /**
   * One contact.
   *
   * @param href their page, where their details are changed and their role is ended
   */
  public record ContactRow(
      String name, String href, String address, String telephone, boolean invited) {}

  static OrganisationPage of(
      DirectoryView view,
      Organisation organisation,
      Optional<NewContact> referrer,
      List<InvitationLinkPage> links) {
    Caller caller = view.caller();

    return new OrganisationPage(
        organisation.id(),
        organisation.displayName(),
        Organisation.groupName(caller.framework().register(), organisation.agency()),
        organisation.mailbox().orElse(""),
        organisation.telephone().orElse(""),
        referrer
            .map(
                given ->
                    Stream.of(given.name(), given.address(), given.telephone().orElse(""))
                        .filter(detail -> !detail.isEmpty())
                        .collect(Collectors.joining(", ")))
            .orElse(""),
        organisation.archived(),
        view.canEdit(),
        OrganisationsController.url(caller, organisation.id()),
        view.contactsOf(organisation.id()).stream()
            .map(
                contact ->
                    new ContactRow(
                        contact.name(),
                        PeopleUrls.person(caller, contact.person()),
                        contact.address().orElse(""),
                        contact.telephone().orElse(""),
                        contact.invited()))
            .toList(),
        OrganisationFields.agencyOptions(caller.framework()),
        links);
  }

  /** Fills the form for an organisation's details with those that are stored. */
  static FormData withStored(Organisation organisation, FormData data) {
    return data.with("name", organisation.name())
        .with("agency", organisation.agency())
        .with("location", organisation.location())
        .with("mailbox", organisation.mailbox().orElse(""))
        .with("telephone", organisation.telephone().orElse(""));
  }
}
