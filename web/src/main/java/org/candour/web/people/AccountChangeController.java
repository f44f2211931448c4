package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.InvitedPerson;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Lets the business unit send a person a link that moves them to a new account. */
@Path("p/{partnership}/people/account")
@Controller
@RequestScoped
public class AccountChangeController extends AbstractController {
  private static final String ADDRESS = "address";

  @Inject PeopleService peopleService;
  @Inject EmailAvailability email;

  @GET
  public Response form(@Context UriInfo here) {
    Caller caller = caller();
    PeopleView view = view(caller);
    PersonId person = person(view, new FormData(here.getQueryParameters()));
    return show(200, caller, view, person, view.roster().address(person).orElse(""), List.of());
  }

  @POST
  public Response send(FormData form, @Context HttpServletRequest request) {
    Caller caller = caller();
    PeopleView view = view(caller);
    PersonId person = person(view, form);
    boolean handsOver = !email.hasServer();
    return OutcomePage.of(
        peopleService.execute(
            caller.user(),
            new InvitationCommand.ChangeAccount(person, form.text(ADDRESS), handsOver),
            CommandOptionFields.options(form)),
        after -> PendingInvitationController.invitationResponse(after, caller, request),
        (status, reasons) ->
            show(
                status,
                caller,
                view,
                person,
                form.text(ADDRESS),
                reasons.stream().map(AccountChangeController::error).toList()));
  }

  private static FieldError error(Reason reason) {
    return FieldError.of(reason, reason.field().filter(ADDRESS::equals).orElse(""));
  }

  private Response show(
      int status,
      Caller caller,
      PeopleView view,
      PersonId person,
      String address,
      List<FieldError> errors) {
    return PageResponses.show(
        status,
        "people/account.vm",
        PeopleUrls.subpage(caller, "Move to a new account").failing(!errors.isEmpty()),
        new AccountChangePage(
            new AppointmentFormatter(view).name(person),
            person.value(),
            PeopleUrls.people(caller) + "/account",
            PeopleUrls.person(caller, person),
            address,
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }

  private PeopleView view(Caller caller) {
    return peopleService
        .view(caller.user(), Optional.empty())
        .filter(view -> caller.inBusinessUnit())
        .orElseThrow(NotFoundException::new);
  }

  private static PersonId person(PeopleView view, FormData form) {
    return new AppointmentFormatter(view)
        .person(form.text("who"))
        .filter(person -> !InvitedPerson.isProvisional(person))
        .orElseThrow(NotFoundException::new);
  }
}
