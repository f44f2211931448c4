package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.form.FormData;

/** Invites a new person, with the appointment that they will hold once they accept. */
@Path("p/{partnership}/people/invite")
@Controller
@RequestScoped
public class InviteController extends AbstractAppointmentController {

  /** Builds the form, with the start date defaulting to today. */
  @Override
  Optional<AppointmentForm> form(PeopleView view, Caller caller, FormData formData) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    if (!formData.fields().containsKey("from-day")) {
      LocalDate today = LondonTime.dayOf(view.now());
      fields.putSingle("from-day", Integer.toString(today.getDayOfMonth()));
      fields.putSingle("from-month", Integer.toString(today.getMonthValue()));
      fields.putSingle("from-year", Integer.toString(today.getYear()));
    }
    fields.putAll(formData.fields());
    return Optional.of(
        new AppointmentForm(AppointmentForm.NEWCOMER, view, caller, new FormData(fields)));
  }
}
