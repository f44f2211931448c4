package org.candour.web.reviews.contacts;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.lists.ListRows;
import org.candour.application.reviews.contacts.ContactService;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Promise;
import org.candour.engine.family.FamilyMember;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Shows and records contact with the family and practitioners. It is not found for other users. */
@Path("p/{partnership}/cases/{reference}/contacts")
public class ContactsController extends AbstractTaskController {
  @Inject ListService listService;
  @Inject ContactService contactService;

  @GET
  public Response list() {
    ContactsView view = open();
    return PageResponses.show(
        "contacts/contacts.vm",
        CaseHeader.subpage(view.caseView(), "Family contact"),
        ContactsPage.of(view, otherCases(view.caseView())));
  }

  private List<String> otherCases(CaseView view) {
    if (!view.caller().canManageCases()) {
      return List.of();
    }
    return listService
        .referredBefore(
            view.caller().user(),
            view.assessment().facts(),
            view.family().nonSubjects().stream().map(FamilyMember::details).toList())
        .stream()
        .map(ListRows.CaseRow::reference)
        .filter(other -> !other.equals(view.reference()))
        .toList();
  }

  @GET
  @Path("people/{member}")
  public Response person(@PathParam("member") String member) {
    ContactsView view = open();
    return PageResponses.show(
        "contacts/contact.vm",
        CaseHeader.subpage(view.caseView(), "Contact with one person"),
        ContactPage.of(view, listedPerson(view, member)));
  }

  @GET
  @Path("lead")
  public Response nameLeadForm() {
    return new ContactListForms(openToManage()).leadFlow().show();
  }

  @POST
  @Path("lead")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response nameLead(FormData data) {
    ContactListForms forms = new ContactListForms(openToManage());
    return submit(forms.leadFlow(), data, () -> forms.leadCommand(data), forms.back());
  }

  @GET
  @Path("practitioner")
  public Response addPractitionerForm() {
    return new PractitionerForm(openToChange()).flow().show();
  }

  @POST
  @Path("practitioner")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response addPractitioner(FormData data) {
    PractitionerForm form = new PractitionerForm(openToChange());
    // The commands name the new practitioner by number, so the case must not change meanwhile.
    FormData current = data.with("seen", form.view().caseView().tag());
    Function<String, Response> save =
        next ->
            form.flow()
                .submit(
                    current,
                    options ->
                        caseService.executeAll(user(), reference, form.commands(data), options),
                    next,
                    FlashMessage.RECORDED);
    return data.is("go", "another")
        ? save.apply(form.url())
        : thenNextTask(() -> save.apply(ContactUrls.list(form.view())));
  }

  @GET
  @Path("people/{member}/{form: details|record|promise}")
  public Response updateForm(
      @PathParam("member") String member,
      @PathParam("form") String form,
      @QueryParam("review") @DefaultValue("") String review,
      @QueryParam("step") @DefaultValue("") String step) {
    ContactsView view = openToChange();
    if (form.equals("details")) {
      return detailsForm(view, member).flow().show();
    }
    ContactLogForms forms = new ContactLogForms(view, listedPerson(view, member));
    if (form.equals("promise")) {
      return forms.promiseFlow().show();
    }
    if (step.isEmpty()) {
      return forms.noteFlow().show();
    }
    return stepFlow(forms, new ReviewStepKey(review, step)).show();
  }

  @POST
  @Path("people/{member}/{form: details|record|promise}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response update(
      @PathParam("member") String member,
      @PathParam("form") String form,
      @QueryParam("review") @DefaultValue("") String review,
      @QueryParam("step") @DefaultValue("") String step,
      FormData data) {
    ContactsView view = openToChange();
    if (form.equals("details")) {
      return changeDetails(detailsForm(view, member), data);
    }
    ContactLogForms forms = new ContactLogForms(view, listedPerson(view, member));
    if (form.equals("promise")) {
      return submit(forms.promiseFlow(), data, () -> forms.promiseCommand(data), forms.back());
    }
    if (step.isEmpty()) {
      return submit(forms.noteFlow(), data, () -> forms.noteCommand(data), forms.back());
    }
    ReviewStepKey key = new ReviewStepKey(review, step);
    return submit(
        stepFlow(forms, key), data, () -> forms.stepCommand(key, data), ContactUrls.list(view));
  }

  @GET
  @Path("people/{member}/suspect")
  public Response suspicionForm(@PathParam("member") String member) {
    return suspicionOf(openToChange(), member).flow().show();
  }

  @POST
  @Path("people/{member}/suspect")
  public Response answerSuspicion(@PathParam("member") String member, FormData sent) {
    SuspicionForm form = suspicionOf(openToChange(), member);
    return form.flow()
        .save(
            sent,
            (data, options) -> caseService.execute(user(), reference, form.command(data), options),
            form.back(),
            FlashMessage.RECORDED);
  }

  @GET
  @Path("promises/{promise}")
  public Response closePromiseForm(@PathParam("promise") String id) {
    ContactsView view = openToChange();
    return new ContactListForms(view).closingFlow(promise(view, id)).show();
  }

  @POST
  @Path("promises/{promise}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response closePromise(@PathParam("promise") String id, FormData data) {
    ContactListForms forms = new ContactListForms(openToChange());
    Promise promise = promise(forms.view(), id);
    return submit(
        forms.closingFlow(promise), data, () -> forms.closingCommand(promise, data), forms.back());
  }

  private Response changeDetails(FamilyContactDetailsForm form, FormData data) {
    Optional<CaseCommand> command = form.command(data);
    if (command.isEmpty()) {
      return form.flow().ifValid(data, () -> PageResponses.redirectTo(form.back()));
    }
    return submit(form.flow(), data, command::get, form.back());
  }

  private Response submit(
      FormFlow flow, FormData data, Supplier<CaseCommand> command, String nextUrl) {
    return thenNextTask(() -> flow.submit(data, onCase(command), nextUrl, FlashMessage.RECORDED));
  }

  private static FamilyContactDetailsForm detailsForm(ContactsView view, String member) {
    return new FamilyContactDetailsForm(view, listedPerson(view, member));
  }

  private static SuspicionForm suspicionOf(ContactsView view, String member) {
    Contact person = listedPerson(view, member);
    require(!person.isPractitioner());
    return new SuspicionForm(view, person);
  }

  private static FormFlow stepFlow(ContactLogForms forms, ReviewStepKey key) {
    return forms.stepFlow(found(forms.view().stepFor(forms.person(), key)));
  }

  private static Contact listedPerson(ContactsView view, String member) {
    return found(view.contacts().person(member));
  }

  private static Promise promise(ContactsView view, String id) {
    return found(view.contacts().promise(id));
  }

  private ContactsView open() {
    return found(contactService.view(user(), reference));
  }

  private ContactsView openToChange() {
    ContactsView view = open();
    require(view.isEditable());
    return view;
  }

  private ContactsView openToManage() {
    ContactsView view = open();
    require(view.canManage());
    return view;
  }
}
