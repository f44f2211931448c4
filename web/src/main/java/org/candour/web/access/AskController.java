package org.candour.web.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.casework.Casework;
import org.candour.casework.request.Caller;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/**
 * Handles a request for access to a case, identified by its reference. The response does not reveal
 * whether the case exists.
 */
@Path("p/{partnership}/ask-access")
@Controller
@RequestScoped
public class AskController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, callers.enter(partnership, security), Submitted.nothing(), List.of());
  }

  @POST
  public Response ask(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    List<FieldError> wrong = new ArrayList<>(TermsFields.overlong(AskPage.REASON, said));
    if (said.text(AskPage.REASON).isEmpty()) {
      wrong.add(FieldError.input(AskPage.REASON, "Enter why you need to open the case"));
    }
    if (said.text(AskPage.REFERENCE).isEmpty()) {
      wrong.add(0, FieldError.input(AskPage.REFERENCE, "Enter the reference of the case"));
    }
    if (!wrong.isEmpty()) {
      return show(422, caller, said, wrong);
    }
    return OutcomePage.of(
        casework
            .access()
            .ask(
                caller.who(),
                said.text(AskPage.REFERENCE),
                said.text(AskPage.REASON),
                TermsFields.terms(said)),
        asked -> Pages.goTo(list(caller), Done.ASKED),
        (status, reasons) ->
            show(
                status,
                caller,
                said,
                reasons.stream().map(r -> FieldError.of(r, AskPage.REASON)).toList()));
  }

  static String list(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "cases");
  }

  private Response show(int status, Caller caller, Submitted said, List<FieldError> wrong) {
    return pages.show(
        status,
        "access/ask.vm",
        Page.of(caller, MenuSection.CASES, "Ask to open a case")
            .under(Link.to("Cases", list(caller)))
            .failing(!wrong.isEmpty()),
        new AskPage(
            Addresses.of("p", caller.who().partnership().value(), "ask-access"),
            list(caller),
            said.text(AskPage.REFERENCE),
            said.text(AskPage.REASON),
            UUID.randomUUID().toString(),
            ErrorSummary.of(wrong)));
  }
}
