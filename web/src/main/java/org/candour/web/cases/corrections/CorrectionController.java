package org.candour.web.cases.corrections;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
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
import org.candour.web.form.FormStage;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.look.LooksFirst;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Corrects one entry of a case in three stages: choose what was wrong, enter the new value, and
 * check both.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/correct")
@Controller
@RequestScoped
public class CorrectionController {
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
  public Response form(
      @QueryParam("field") @DefaultValue("") String field,
      @QueryParam("asked") @DefaultValue("") String asked,
      @Context SecurityContext security) {
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    begun.putSingle("field", field);
    CorrectionForm form = form(security, new Submitted(begun)).filled();
    String next = form.withdraws() ? "check" : form.chosen() ? "value" : "choose";
    return form.chosen() || asked.isEmpty()
        ? show(200, next, form, List.of())
        : show(422, next, form, form.wrong());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    CorrectionForm form = form(security, said);
    Caller caller = form.view().caller();
    List<FieldError> wrong = form.wrong();
    FormStage at = FormStage.of(said, wrong);
    if (at != FormStage.SEND) {
      String stage = at == FormStage.CHECK ? "check" : again(form);
      return show(wrong.isEmpty() ? 200 : 422, stage, form, wrong);
    }
    if (!TermsFields.restsOnWhatWasSeen(said)) {
      String stage = form.withdraws() ? "check" : again(form);
      return show(428, stage, form, List.of(TermsFields.unseen()));
    }
    return OutcomePage.of(
        casework.cases().on(caller.who(), reference, form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(caller, reference) + "/history", Done.CORRECTED),
        (status, reasons) -> {
          CorrectionForm now = form(security, said);
          List<FieldError> all = reasons.stream().map(now::wrong).toList();
          return show(status, now.withdraws() ? "check" : again(now), now, all);
        });
  }

  private static String again(CorrectionForm form) {
    return form.chosen() && !form.withdraws() ? "value" : "choose";
  }

  private Response show(int status, String stage, CorrectionForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "cases/corrections/" + stage + ".vm",
        CaseHead.below(form.view(), "Correct an entry").failing(!wrong.isEmpty()),
        form.page(wrong));
  }

  private CorrectionForm form(SecurityContext security, Submitted said) {
    CaseView view = callers.openCase(partnership, reference, security);
    return CorrectionForm.of(view, view.caller(), place, said).orElseThrow(NotFoundException::new);
  }
}
