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
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Adds or renames a person. */
@Path("p/{partnership}/people/name")
@Controller
@RequestScoped
public class NameController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(@Context UriInfo here, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, FormStage.FORM, caller, new Submitted(here.getQueryParameters()), List.of());
  }

  @POST
  @LooksFirst
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    NameForm form = form(caller, said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage != FormStage.SEND) {
      return show(wrong.isEmpty() ? 200 : 422, stage, caller, said, wrong);
    }
    return OutcomePage.of(
        casework.people().on(caller.who(), form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(PeopleAddress.person(caller, form.person()), Done.NAMED),
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                caller,
                said,
                reasons.stream().map(NameForm::wrong).toList()));
  }

  private Response show(
      int status, FormStage stage, Caller caller, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "people/name-" + stage.template() + ".vm",
        PeopleAddress.below(caller, "Name of a person").failing(!wrong.isEmpty()),
        form(caller, said).page(wrong));
  }

  private NameForm form(Caller caller, Submitted said) {
    PeopleView view =
        casework
            .people()
            .view(caller.who(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return new NameForm(view, caller, said);
  }
}
