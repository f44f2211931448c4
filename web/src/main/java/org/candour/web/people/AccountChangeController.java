package org.candour.web.people;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.InvitedPerson;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Lets the business unit send a person a link that moves them to a new account. */
@Path("p/{partnership}/people/account")
public class AccountChangeController extends AbstractPeopleController {
  private static final Control<String> ADDRESS = Control.text("address");

  public record View(String name, String personId, String action, String back) {}

  @Inject EmailAvailability email;

  @GET
  public Response form() {
    Caller caller = caller();
    PeopleView view = view(caller);
    PersonId person = person(view, new FormData(query()));
    return flow(caller, view, person)
        .show(FormData.empty().with(ADDRESS.name(), view.roster().address(person).orElse("")));
  }

  @POST
  public Response send(FormData form) {
    Caller caller = caller();
    PeopleView view = view(caller);
    PersonId person = person(view, form);
    PeopleCommand command =
        new InvitationCommand.ChangeAccount(
            person, ADDRESS.find(form).orElse(""), !email.hasServer());
    return flow(caller, view, person)
        .submit(
            form,
            onPeople(() -> command),
            after -> PendingInvitationController.invitationResponse(after, caller, request));
  }

  private static FormFlow flow(Caller caller, PeopleView view, PersonId person) {
    View page =
        new View(
            new AppointmentFormatter(view).name(person),
            person.value(),
            PeopleUrls.people(caller) + "/account",
            PeopleUrls.person(caller, person));
    return FormFlow.of(
            "people/account.vm", PeopleUrls.subpage(caller, "Move to a new account"), form -> page)
        .controls(ADDRESS);
  }

  private PeopleView view(Caller caller) {
    PeopleView view = openPeople();
    require(caller.canManageAccounts());
    return view;
  }

  private static PersonId person(PeopleView view, FormData form) {
    return found(
        new AppointmentFormatter(view)
            .person(form.text("who"))
            .filter(person -> !InvitedPerson.isProvisional(person)));
  }
}
