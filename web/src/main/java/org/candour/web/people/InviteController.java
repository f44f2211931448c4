package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.time.Civil;
import org.candour.web.form.Submitted;

/** Invites a new person, with the appointment that they will hold once they accept. */
@Path("p/{partnership}/people/invite")
@Controller
@RequestScoped
public class InviteController extends Appointing {

  /** Builds the form, with the start date defaulting to today. */
  @Override
  Optional<AppointForm> form(PeopleView view, Caller caller, Submitted said) {
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    if (!said.fields().containsKey("from-day")) {
      LocalDate today = Civil.dayOf(view.now());
      fields.putSingle("from-day", Integer.toString(today.getDayOfMonth()));
      fields.putSingle("from-month", Integer.toString(today.getMonthValue()));
      fields.putSingle("from-year", Integer.toString(today.getYear()));
    }
    fields.putAll(said.fields());
    return Optional.of(new AppointForm(AppointForm.NEWCOMER, view, caller, new Submitted(fields)));
  }
}
