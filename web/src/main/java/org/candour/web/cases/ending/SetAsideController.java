package org.candour.web.cases.ending;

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
 * Closes a case that was opened by mistake. Asks for the reason and any case that it duplicates,
 * then shows a preview.
 */
@Path("p/{partnership}/cases/{reference}/set-aside")
@Controller
@RequestScoped
public class SetAsideController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, FormStage.FORM, form(security, Submitted.nothing()), List.of());
  }

  @POST
  @LooksFirst
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Submitted said = new Submitted(sent);
    SetAsideForm form = form(security, said);
    List<FieldError> wrong = form.wrong();
    FormStage stage = FormStage.of(said, wrong);
    if (stage != FormStage.SEND) {
      return show(wrong.isEmpty() ? 200 : 422, stage, form, wrong);
    }
    if (!TermsFields.restsOnWhatWasSeen(said)) {
      return show(428, FormStage.FORM, form, List.of(TermsFields.unseen()));
    }
    return OutcomePage.of(
        casework
            .cases()
            .on(form.view().caller().who(), reference, form.command(), TermsFields.terms(said)),
        done -> Pages.goTo(CaseHead.address(done.caller(), done.reference()), Done.RECORDED),
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                form(security, said),
                reasons.stream().map(SetAsideForm::wrong).toList()));
  }

  private Response show(int status, FormStage stage, SetAsideForm form, List<FieldError> wrong) {
    return pages.show(
        status,
        "cases/ending/" + stage.template() + ".vm",
        CaseHead.below(form.view(), "Close a case that was opened by mistake")
            .failing(!wrong.isEmpty()),
        form.page(wrong));
  }

  /** Builds the form. Responds with 404 to users outside the business unit. */
  private SetAsideForm form(SecurityContext security, Submitted said) {
    CaseView view = callers.openCase(partnership, reference, security);
    if (!view.caller().runs()) {
      throw new NotFoundException();
    }
    return new SetAsideForm(view, said);
  }
}
