package org.candour.web.people.organisations;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.List;
import java.util.UUID;
import org.candour.application.common.request.Caller;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.domain.body.Organisation;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.TextField;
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
    boolean archived,
    boolean editable,
    String action,
    List<ContactRow> contacts,
    List<TextField> newContact,
    OrganisationFields.Inputs details,
    boolean detailsOpen,
    List<InvitationLinkPage> links,
    String key,
    ErrorSummary errors) {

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
      FormData form,
      List<FieldError> errors,
      List<InvitationLinkPage> links) {
    Caller caller = view.caller();
    boolean changing = form.is("do", "change");
    return new OrganisationPage(
        organisation.id(),
        organisation.displayName(),
        caller.framework().register().agencyName(organisation.agency()),
        organisation.mailbox().orElse(""),
        organisation.telephone().orElse(""),
        organisation.archived(),
        caller.inBusinessUnit() && !caller.closed(),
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
        new OrganisationFields("", form).contact().inputs("", errors),
        new OrganisationFields("", changing ? form : stored(organisation))
            .inputs(caller.framework(), "", errors),
        changing,
        links,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  /** Returns the organisation's details as they would be submitted. */
  static FormData stored(Organisation organisation) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    fields.putSingle("name", organisation.name());
    fields.putSingle("agency", organisation.agency());
    fields.putSingle("location", organisation.location());
    fields.putSingle("mailbox", organisation.mailbox().orElse(""));
    fields.putSingle("telephone", organisation.telephone().orElse(""));
    return new FormData(fields);
  }
}
