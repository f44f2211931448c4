package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.web.common.form.FormData;

/** Appoints a person who is already known to the partnership. */
@Path("p/{partnership}/people/appoint")
@Controller
@RequestScoped
public class AppointController extends AbstractAppointmentController {

  @Override
  Optional<AppointmentForm> form(PeopleView view, Caller caller, FormData formData) {
    return new AppointmentFormatter(view)
        .person(formData.text("who"))
        .map(person -> new AppointmentForm(person, view, caller, formData));
  }
}
