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
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.record.PeopleHistory;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.web.erasure.ErasureForm;
import org.candour.web.erasure.ErasureForm.NextPage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/** Erases a name, a declaration or a reason from the partnership's own journal. */
@Path("p/{partnership}/people/erase/{place: \\d{1,9}}")
@Controller
@RequestScoped
public class EraseController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(NextPage.first(), caller, form(caller, Submitted.nothing()));
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    ErasureForm form = form(caller, said);
    Optional<NextPage> next = form.next();
    if (next.isPresent()) {
      return show(next.get(), caller, form);
    }
    return OutcomePage.of(
        casework.people().on(caller.who(), form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(PeopleAddress.people(caller), Done.ERASED),
        (status, reasons) -> show(NextPage.against(status, reasons), caller, form(caller, said)));
  }

  private Response show(NextPage next, Caller caller, ErasureForm form) {
    return pages.show(
        next.status(),
        next.template(),
        PeopleAddress.below(caller, "Erase answers").failing(!next.wrong().isEmpty()),
        form.page(
            next,
            command ->
                casework.erasure().preview(caller.who(), new ErasureScope.Partnership(), command)));
  }

  private ErasureForm form(Caller caller, Submitted said) {
    PeopleHistory history =
        casework.record().ofPartnership(caller.who()).orElseThrow(NotFoundException::new);
    return new PeopleErasure(history, caller).form(place, said).orElseThrow(NotFoundException::new);
  }
}
