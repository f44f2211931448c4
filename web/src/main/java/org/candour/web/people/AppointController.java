package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.Path;
import java.util.Optional;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.web.form.Submitted;

/** Appoints a person who is already known to the partnership. */
@Path("p/{partnership}/people/appoint")
@Controller
@RequestScoped
public class AppointController extends Appointing {

  @Override
  Optional<AppointForm> form(PeopleView view, Caller caller, Submitted said) {
    return new Spans(view)
        .person(said.text("who"))
        .map(person -> new AppointForm(person, view, caller, said));
  }
}
