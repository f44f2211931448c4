package org.candour.web.people.organisations;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.EnrolledContact;
import org.candour.application.people.organisations.DirectoryView;
import org.candour.application.people.organisations.OrganisationService;
import org.candour.domain.body.Organisation;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.web.common.AbstractController;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.people.InvitationLinkPage;
import org.candour.web.people.PeopleUrls;
import org.jspecify.annotations.Nullable;

/** The directory of named organisations. The business unit changes it; the scrutineer reads it. */
@Path("p/{partnership}/organisations")
@Controller
@RequestScoped
public class OrganisationsController extends AbstractController {
  @Inject OrganisationService organisationService;
  @Inject EmailAvailability email;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  /** Returns the URL of the directory. */
  public static String url(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "organisations");
  }

  /** Returns the URL of one organisation. */
  public static String url(Caller caller, String organisation) {
    return url(caller) + "/details?organisation=" + Urls.encode(organisation);
  }

  @GET
  public Response list(@Context UriInfo uri) {
    DirectoryView view = open();
    return PageResponses.show(
        "organisations/directory.vm",
        Page.of(view.caller(), MenuSection.PEOPLE, "Organisations"),
        DirectoryPage.of(
            view,
            PeopleUrls.tabs(view.caller(), true, PeopleUrls.ORGANISATIONS),
            new FormData(uri.getQueryParameters()).text("name")));
  }

  @GET
  @Path("add")
  public Response addForm() {
    return showAddForm(200, openToChange().caller(), FormData.empty(), List.of());
  }

  @POST
  @Path("add")
  public Response add(FormData form) {
    Caller caller = openToChange().caller();
    OrganisationFields fields = new OrganisationFields("", form);
    List<FieldError> incomplete = fields.contact().validate();
    if (!incomplete.isEmpty()) {
      return showAddForm(422, caller, form, incomplete);
    }
    return OutcomePage.of(
        execute(
            caller,
            new OrganisationCommand.AddOrganisation(
                fields.read(), fields.contact().read(), !hasMailServer()),
            form),
        saved -> confirm(saved, "Organisation added."),
        (status, reasons) -> showAddForm(status, caller, form, toErrors(reasons, fields)));
  }

  /** Shows one organisation. Without an id it leads to the directory. */
  @GET
  @Path("details")
  public Response details(@QueryParam("organisation") @Nullable String id) {
    DirectoryView view = open();
    return id == null
        ? PageResponses.redirectTo(url(view.caller()))
        : showDetails(200, view, id, FormData.empty(), List.of());
  }

  /**
   * Adds a contact, changes the details, archives or restores, according to the {@code do} field.
   */
  @POST
  @Path("details")
  public Response update(FormData form) {
    DirectoryView view = openToChange();
    String id = form.text("organisation");
    Organisation organisation = view.find(id).orElseThrow(NotFoundException::new);
    OrganisationFields fields = new OrganisationFields("", form);
    OrganisationDetails stored =
        new OrganisationFields("", OrganisationPage.stored(organisation)).read();
    return switch (form.text("do")) {
      case "change" ->
          change(
              view,
              new OrganisationCommand.ChangeOrganisation(
                  id, fields.read(), organisation.archived()),
              form,
              "Details saved.");
      case "archive" ->
          change(
              view,
              new OrganisationCommand.ChangeOrganisation(id, stored, true),
              form,
              "Organisation archived.");
      case "restore" ->
          change(
              view,
              new OrganisationCommand.ChangeOrganisation(id, stored, false),
              form,
              "Organisation restored.");
      default -> addContact(view, id, fields);
    };
  }

  private Response change(
      DirectoryView view,
      OrganisationCommand.ChangeOrganisation command,
      FormData form,
      String confirmation) {
    return OutcomePage.of(
        execute(view.caller(), command, form),
        saved -> confirm(saved, confirmation),
        (status, reasons) ->
            showDetails(
                status,
                view,
                command.organisation(),
                form,
                toErrors(reasons, new OrganisationFields("", form))));
  }

  private Response addContact(DirectoryView view, String id, OrganisationFields fields) {
    List<FieldError> incomplete = fields.contact().validateRequired();
    if (!incomplete.isEmpty()) {
      return showDetails(422, view, id, fields.form(), incomplete);
    }
    return OutcomePage.of(
        execute(
            view.caller(),
            new OrganisationCommand.AddContact(
                id, fields.contact().read().orElseThrow(), !hasMailServer()),
            fields.form()),
        saved -> confirm(saved, "Contact added."),
        (status, reasons) ->
            showDetails(status, view, id, fields.form(), toErrors(reasons, fields)));
  }

  /**
   * Answers with the page rather than a redirect, because an invitation link is shown only once.
   */
  private Response confirm(OrganisationService.Saved saved, String confirmation) {
    DirectoryView view = open();
    Organisation organisation = view.find(saved.organisation()).orElseThrow();
    return PageResponses.show(
        "organisations/organisation.vm",
        subpage(view.caller(), organisation.displayName())
            .withBanner(
                confirmation + saved.contact().map(contact -> " " + describe(contact)).orElse("")),
        OrganisationPage.of(
            view,
            organisation,
            FormData.empty(),
            List.of(),
            saved
                .contact()
                .flatMap(EnrolledContact::link)
                .map(link -> InvitationLinkPage.of(link, request))
                .stream()
                .toList()));
  }

  private static String describe(EnrolledContact contact) {
    if (contact.link().isPresent()) {
      return contact.name() + " has not been emailed. Send them the invitation link below.";
    }
    if (contact.invitationIssued()) {
      return "We are emailing " + contact.name() + " an invitation.";
    }
    return contact.name()
        + (contact.invited() ? " already has an invitation" : " already has an account")
        + " with that email address, so no new invitation was sent.";
  }

  private Outcome<OrganisationService.Saved> execute(
      Caller caller, OrganisationCommand command, FormData form) {
    CommandOptions options =
        new CommandOptions(
            EntryBasis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), form.key());
    return organisationService.execute(caller.user(), command, options);
  }

  private static List<FieldError> toErrors(List<Reason> reasons, OrganisationFields fields) {
    return reasons.stream()
        .map(reason -> FieldError.of(reason, fields.control(reason.field().orElse(""))))
        .toList();
  }

  private Response showAddForm(int status, Caller caller, FormData form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "organisations/add.vm",
        subpage(caller, "Add an organisation").failing(!errors.isEmpty()),
        new AddOrganisationPage(
            url(caller) + "/add",
            url(caller),
            new OrganisationFields("", form).inputs(caller.framework(), "", errors),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }

  private Response showDetails(
      int status, DirectoryView view, String id, FormData form, List<FieldError> errors) {
    Organisation organisation = view.find(id).orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "organisations/organisation.vm",
        subpage(view.caller(), organisation.displayName()).failing(!errors.isEmpty()),
        OrganisationPage.of(view, organisation, form, errors, List.of()));
  }

  private static Page subpage(Caller caller, String title) {
    return Page.of(caller, MenuSection.PEOPLE, title)
        .withBreadcrumbs(Link.to("Organisations", url(caller)));
  }

  private boolean hasMailServer() {
    return email.hasServer();
  }

  private DirectoryView open() {
    return organisationService.view(user()).orElseThrow(NotFoundException::new);
  }

  private DirectoryView openToChange() {
    return Optional.of(open())
        .filter(view -> view.caller().inBusinessUnit())
        .orElseThrow(NotFoundException::new);
  }
}
