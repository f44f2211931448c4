package org.candour.web.people;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Edits a person's contact details, for the person themself and for users who manage people. */
@Path("p/{partnership}/people/reach")
@Controller
@RequestScoped
public class ReachController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(@Context UriInfo here, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, form(caller, new Submitted(here.getQueryParameters())), List.of());
  }

  @POST
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    ReachForm form = form(caller, said);
    List<FieldError> wrong = form.wrong();
    return wrong.isEmpty()
        ? OutcomePage.of(
            casework.people().on(caller.who(), form.command(), TermsFields.terms(said)),
            done -> Pages.goTo(PeopleAddress.person(caller, form.person()), Done.RECORDED),
            (status, reasons) ->
                show(status, caller, form, reasons.stream().map(ReachForm::wrong).toList()))
        : show(422, caller, form, wrong);
  }

  private Response show(int status, Caller caller, ReachForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "people/reach.vm",
        PeopleAddress.below(caller, "How to reach a person").failing(!wrong.isEmpty()),
        form.page(wrong));
  }

  private ReachForm form(Caller caller, Submitted said) {
    PeopleView view =
        casework.people().view(caller.who(), Optional.empty()).orElseThrow(NotFoundException::new);
    return new Spans(view)
        .person(said.text("who"))
        .filter(person -> view.manages() || person.equals(caller.who().person()))
        .map(person -> new ReachForm(person, view, caller, said))
        .orElseThrow(NotFoundException::new);
  }
}
