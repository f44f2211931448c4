package org.candour.web.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.edge.AtMost;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** Shows and records a scrutineer's notes on a case and the partnership's answers. */
@Path("p/{partnership}/cases/{reference}/scrutiny")
@Controller
@RequestScoped
public class NotesController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response read(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of(), Done.words(done));
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response write(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    Submitted said = new Submitted(form);
    NoteForm filled = new NoteForm(said);
    if (!filled.wrong().isEmpty()) {
      return show(422, view, said, filled.wrong(), "");
    }
    return OutcomePage.of(
        casework.cases().on(caller.who(), reference, filled.command(), TermsFields.terms(said)),
        now -> Pages.goTo(CaseHead.address(caller, reference) + "/scrutiny", Done.RECORDED),
        (status, reasons) ->
            show(status, open(security), said, reasons.stream().map(filled::wrong).toList(), ""));
  }

  private Response show(
      int status, CaseView view, Submitted said, List<FieldError> wrong, String banner) {
    return pages.show(
        status,
        "scrutiny/notes.vm",
        CaseHead.below(view, view.title() + ": scrutiny").failing(!wrong.isEmpty()).saying(banner),
        NotesPage.of(view, view.caller(), said, wrong));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
