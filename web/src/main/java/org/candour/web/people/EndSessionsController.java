package org.candour.web.people;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Lets the business unit sign another person out everywhere. */
@Path("p/{partnership}/people/sessions")
public class EndSessionsController extends AbstractPeopleController {
  public record View(String name, String personId, String action, String back) {}

  @GET
  public Response form() {
    return flow(open(new FormData(query()))).show();
  }

  @POST
  public Response end(FormData data) {
    View view = open(data);
    PeopleCommand command = new PersonCommand.EndSessions(new PersonId(view.personId()));
    return flow(view)
        .submit(data, onPeople(() -> command), view.back(), FlashMessage.SESSIONS_ENDED);
  }

  private View open(FormData data) {
    Caller caller = caller();
    PeopleView people = openPeople();
    AppointmentFormatter formatter = new AppointmentFormatter(people);
    PersonId person =
        found(
            formatter
                .person(data.text("who"))
                .filter(named -> people.canEndSessions(caller, named)));
    return new View(
        formatter.name(person),
        person.value(),
        PeopleUrls.people(caller) + "/sessions",
        PeopleUrls.person(caller, person));
  }

  private FormFlow flow(View view) {
    return FormFlow.of(
        form ->
            new FormPage(
                "people/end-sessions.vm",
                PeopleUrls.subpage(caller(), "Sign a person out everywhere"),
                view));
  }
}
