package org.candour.web.reviews.contacts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.ListRows;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Promise;
import org.candour.engine.family.FamilyMember;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CommandForm;
import org.candour.web.cases.CommandFormHandler;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows and records contact with the family and practitioners. It is not found for other users. */
@Path("p/{partnership}/cases/{reference}/contacts")
@Controller
@RequestScoped
public class ContactsController extends AbstractController {
  @Inject ListService listService;
  @Inject ContactService contactService;
  @Inject Casework casework;

  @GET
  public Response list(@QueryParam("done") @Nullable String done) {
    ContactsView view = open();
    return PageResponses.show(
        "contacts/contacts.vm",
        CaseHeader.subpage(view.caseView(), "Family contact")
            .withBanner(FlashMessage.textFor(done)),
        ContactsPage.of(view, otherCases(view.caseView())));
  }

  private List<String> otherCases(CaseView view) {
    if (!view.caller().inBusinessUnit()) {
      return List.of();
    }
    return listService
        .referredBefore(
            view.caller().user(),
            view.assessment().facts(),
            view.family().relatives().stream().map(FamilyMember::details).toList())
        .stream()
        .map(ListRows.CaseRow::reference)
        .filter(other -> !other.equals(view.reference()))
        .toList();
  }

  @GET
  @Path("people/{member}")
  public Response person(
      @PathParam("member") String member, @QueryParam("done") @Nullable String done) {
    ContactsView view = open();
    return PageResponses.show(
        "contacts/contact.vm",
        CaseHeader.subpage(view.caseView(), "Contact with one person")
            .withBanner(FlashMessage.textFor(done)),
        ContactPage.of(view, view.contacts().person(member).orElseThrow(NotFoundException::new)));
  }

  @GET
  @Path("lead")
  public Response nameLeadForm() {
    return lead().show();
  }

  @POST
  @Path("lead")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response nameLead(FormData sent) {
    return lead().submit(sent);
  }

  @GET
  @Path("practitioner")
  public Response addPractitionerForm() {
    return practitioner().show();
  }

  @POST
  @Path("practitioner")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response addPractitioner(FormData sent) {
    return practitioner().submit(sent);
  }

  @GET
  @Path("people/{member}/{form: details|record|promise}")
  public Response updateForm(
      @PathParam("member") String member,
      @PathParam("form") String form,
      @QueryParam("review") @DefaultValue("") String review,
      @QueryParam("step") @DefaultValue("") String step) {
    return ofPerson(openToChange(), member, form, new ReviewStepKey(review, step)).show();
  }

  @POST
  @Path("people/{member}/{form: details|record|promise}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response update(
      @PathParam("member") String member,
      @PathParam("form") String form,
      @QueryParam("review") @DefaultValue("") String review,
      @QueryParam("step") @DefaultValue("") String step,
      FormData sent) {
    return ofPerson(openToChange(), member, form, new ReviewStepKey(review, step)).submit(sent);
  }

  @GET
  @Path("promises/{promise}")
  public Response closePromiseForm(@PathParam("promise") String promise) {
    return closing(promise).show();
  }

  @POST
  @Path("promises/{promise}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response closePromise(@PathParam("promise") String promise, FormData sent) {
    return closing(promise).submit(sent);
  }

  private CommandFormHandler lead() {
    ContactsView view = openToChange();
    if (!view.caseView().caller().inBusinessUnit()) {
      throw new NotFoundException();
    }
    return handler(
        view,
        new ContactForms(view).lead(),
        ContactUrls.list(view) + "/lead",
        ContactUrls.list(view));
  }

  private CommandFormHandler practitioner() {
    ContactsView view = openToChange();
    return handler(
        view,
        new ContactForms(view).practitioner(),
        ContactUrls.list(view) + "/practitioner",
        ContactUrls.list(view));
  }

  private CommandFormHandler closing(String id) {
    ContactsView view = openToChange();
    Promise promise = view.contacts().promise(id).orElseThrow(NotFoundException::new);
    return handler(
        view,
        new ContactForms(view).closing(promise),
        ContactUrls.promise(view, promise),
        ContactUrls.list(view));
  }

  private CommandFormHandler ofPerson(
      ContactsView view, String member, String form, ReviewStepKey key) {
    ContactForms forms = new ContactForms(view);
    String url = ContactUrls.person(view, member);
    if (form.equals("details") && view.contacts().person(member).isEmpty()) {
      Contact subject =
          ContactsPage.unlistedSubject(view)
              .filter(found -> found.id().equals(member))
              .orElseThrow(NotFoundException::new);
      return handler(view, forms.details(subject), url + "/details", ContactUrls.list(view));
    }
    Contact person = view.contacts().person(member).orElseThrow(NotFoundException::new);
    if (form.equals("record") && !key.step().isEmpty()) {
      ContactsView.StepProgress step =
          view.stepsFor(person).stream()
              .filter(
                  each ->
                      key.equals(
                          new ReviewStepKey(each.review().review(), each.status().step().id())))
              .findFirst()
              .orElseThrow(NotFoundException::new);
      return handler(view, forms.step(person, step), ContactUrls.step(view, person, step), url);
    }
    CommandForm chosen =
        switch (form) {
          case "details" -> forms.details(person);
          case "record" -> forms.note(person);
          default -> forms.promise(person);
        };
    return handler(view, chosen, url + Urls.of(form), url);
  }

  private CommandFormHandler handler(
      ContactsView view, CommandForm form, String action, String back) {
    return new CommandFormHandler(casework, view.caseView(), form, action, back);
  }

  private ContactsView open() {
    return contactService.view(user(), reference).orElseThrow(NotFoundException::new);
  }

  private ContactsView openToChange() {
    return Optional.of(open()).filter(ContactsView::isEditable).orElseThrow(NotFoundException::new);
  }
}
