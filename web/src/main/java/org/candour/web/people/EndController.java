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
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Ends an appointment, immediately or on a given date. */
@Path("p/{partnership}/people/end/{appointment: [0-9a-z]{1,26}}")
@Controller
@RequestScoped
public class EndController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("appointment")
  String appointment = "";

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, FormStage.FORM, caller, form(caller, Submitted.nothing()), List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    EndForm form = form(caller, said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage != FormStage.SEND) {
      return show(wrong.isEmpty() ? 200 : 422, stage, caller, form, wrong);
    }
    return OutcomePage.of(
        casework.people().on(caller.who(), form.command(), TermsFields.terms(said)),
        done ->
            Pages.goTo(
                form.held().appointment().person().equals(caller.who().person())
                    ? "/"
                    : PeopleAddress.person(caller, form.held().appointment().person())
                        + "&ended="
                        + Addresses.encoded(appointment),
                Done.ENDED),
        (status, reasons) ->
            show(status, FormStage.FORM, caller, form, reasons.stream().map(form::wrong).toList()));
  }

  private Response show(
      int status, FormStage stage, Caller caller, EndForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "people/end-" + stage.template() + ".vm",
        PeopleAddress.below(caller, "End an appointment").failing(!wrong.isEmpty()),
        form.page(stage == FormStage.CHECK ? left(caller, form) : LeftPart.none(), wrong));
  }

  private LeftPart left(Caller caller, EndForm form) {
    return LeftPart.of(
        casework.lists().leftBy(caller.who(), form.held().appointment(), form.without()), caller);
  }

  private EndForm form(Caller caller, Submitted said) {
    PeopleView view =
        casework
            .people()
            .view(caller.who(), Optional.empty())
            .filter(PeopleView::manages)
            .orElseThrow(NotFoundException::new);
    return view.roster()
        .appointment(appointment)
        .filter(h -> !h.withdrawn())
        .map(held -> new EndForm(held, view, caller, said))
        .orElseThrow(NotFoundException::new);
  }
}
