package org.candour.web.cases.steps;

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
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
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

/** Lets a user confirm or dispute what was recorded of a meeting. */
@Path("p/{partnership}/cases/{reference}/history/{place}/meeting")
@Controller
@RequestScoped
public class RecordedController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("place")
  long place;

  @GET
  public Response ask(@Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of());
  }

  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response say(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Submitted said = new Submitted(form);
    RecordedForm filled = new RecordedForm(place, said);
    if (!filled.wrong().isEmpty()) {
      return show(422, view, said, filled.wrong());
    }
    return OutcomePage.of(
        casework
            .cases()
            .on(view.caller().who(), reference, filled.command(), TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(view.caller(), reference), Done.RECORDED),
        (status, reasons) ->
            show(status, open(security), said, reasons.stream().map(filled::wrong).toList()));
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    RecordedPage page =
        RecordedPage.of(view, place, said, wrong).orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "cases/steps/recorded.vm",
        CaseHead.below(view, "What was recorded of the meeting").failing(!wrong.isEmpty()),
        page);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
