package org.candour.web.cases.returns;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.CaseContactService;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.EnrolledContact;
import org.candour.engine.tasks.UnheldWork;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.people.organisations.OrganisationFields;
import org.candour.web.people.organisations.OrganisationsController;

/** Adds a contact for an agency whose work in a case has no one to do it. */
@Path("p/{partnership}/cases/{reference}/contact")
public class CaseContactController extends AbstractPageController {
  @Inject CaseContactService contactService;
  @Inject EmailAvailability email;

  /**
   * The form, or what it did.
   *
   * @param work what is waiting for the contact
   * @param opensCase whether the contact will be able to open the case
   * @param added what happened; empty until a contact has been added
   */
  public record View(
      String action,
      String back,
      String id,
      String name,
      List<String> work,
      boolean opensCase,
      String added,
      List<InvitationLinkPage> links) {}

  /** Shows the form. Without an organisation it leads to the case. */
  @GET
  public Response form(@QueryParam("organisation") @DefaultValue("") String organisation) {
    CaseView view = open();
    return organisation.isEmpty()
        ? PageResponses.redirectTo(CaseHeader.url(view))
        : flow(view, organisation, "", List.of()).show();
  }

  @POST
  public Response add(FormData data) {
    CaseView view = open();
    String organisation = data.text("organisation");
    OrganisationFields fields = new OrganisationFields("", data);
    return flow(view, organisation, "", List.of())
        .check(sent -> fields.contact().validateRequired())
        .refusals(fields::atControls)
        .submit(
            data,
            options ->
                contactService.add(
                    user(),
                    reference,
                    new OrganisationCommand.AddContact(
                        organisation, fields.contact().read().orElseThrow(), !email.hasServer()),
                    true,
                    options),
            added ->
                added
                    .map(contact -> confirm(view, contact))
                    .orElseGet(() -> PageResponses.redirectTo(CaseHeader.url(view))));
  }

  /** Answers with a page rather than a redirect, because an invitation link is shown only once. */
  private Response confirm(CaseView view, EnrolledContact contact) {
    List<InvitationLinkPage> links =
        contact.link().stream().map(link -> InvitationLinkPage.of(link, request)).toList();
    return FormFlow.endingDraft(
        flow(view, contact.agency(), describe(contact, email.isEnabled(view.caller())), links)
            .show());
  }

  private static String describe(EnrolledContact contact, boolean sendsEmail) {
    if (contact.invited()) {
      return OrganisationsController.describe(contact)
          + " The work becomes theirs when they accept.";
    }
    return contact.name()
        + " is now a contact. "
        + (sendsEmail
            ? "We are emailing them the work that is waiting."
            : "They were not emailed, so tell them yourself.");
  }

  private static FormFlow flow(
      CaseView view, String organisation, String added, List<InvitationLinkPage> links) {
    View page = view(view, organisation, added, links);
    return FormFlow.of(
        "returns/contact.vm",
        CaseHeader.subpage(view, "Add a contact").withBanner(added),
        form -> page);
  }

  static View view(
      CaseView view, String organisation, String added, List<InvitationLinkPage> links) {
    String name =
        found(Optional.ofNullable(view.caller().framework().agencies().get(organisation))).name();
    List<UnheldWork> unheld =
        view.permissions().unheld().stream()
            .filter(work -> work.owner().agency().equals(Optional.of(organisation)))
            .toList();
    return new View(
        CaseHeader.url(view) + "/contact",
        CaseHeader.url(view),
        organisation,
        name,
        unheld.stream()
            .flatMap(work -> work.items().stream())
            .map(UnheldWork.Item::name)
            .distinct()
            .toList(),
        unheld.stream().anyMatch(UnheldWork::needsAccess),
        added,
        links);
  }

  private CaseView open() {
    CaseView view = openCase();
    require(view.caller().canManageCases());
    return view;
  }
}
