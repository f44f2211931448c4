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
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormStage;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Corrects one entry of a case in three stages: choose what was wrong, enter the new value, and
 * check both.
 */
@Path("p/{partnership}/cases/{reference}/history/{place: \\d{1,9}}/correct")
@Controller
@RequestScoped
public class CorrectionController extends AbstractController {
  @Inject CaseService caseService;

  @PathParam("place")
  long sequence;

  @GET
  public Response form(
      @QueryParam("field") @DefaultValue("") String field,
      @QueryParam("asked") @DefaultValue("") String asked) {
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    begun.putSingle("field", field);
    CorrectionForm form = form(new FormData(begun)).prefilled();
    String next = form.withdraws() ? "check" : form.hasSelection() ? "value" : "choose";
    return form.hasSelection() || asked.isEmpty()
        ? show(200, next, form, List.of())
        : show(422, next, form, form.errors());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    CorrectionForm form = form(formData);
    Caller caller = form.view().caller();
    List<FieldError> errors = form.errors();
    FormStage at = FormStage.of(formData, errors);
    if (at != FormStage.SEND) {
      String stage = at == FormStage.CHECK ? "check" : inputStage(form);
      return show(errors.isEmpty() ? 200 : 422, stage, form, errors);
    }
    if (!CommandOptionFields.hasVersionTag(formData)) {
      String stage = form.withdraws() ? "check" : inputStage(form);
      return show(428, stage, form, List.of(CommandOptionFields.missingVersionError()));
    }
    return OutcomePage.of(
        caseService.execute(
            caller.user(), reference, form.command(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                CaseHeader.url(caller, reference) + "/history", FlashMessage.CORRECTED),
        (status, reasons) -> {
          CorrectionForm now = form(formData);
          List<FieldError> all = reasons.stream().map(now::errors).toList();
          return show(status, now.withdraws() ? "check" : inputStage(now), now, all);
        });
  }

  private static String inputStage(CorrectionForm form) {
    return form.hasSelection() && !form.withdraws() ? "value" : "choose";
  }

  private Response show(int status, String stage, CorrectionForm form, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "cases/corrections/" + stage + ".vm",
        CaseHeader.subpage(form.view(), "Correct an entry").failing(!errors.isEmpty()),
        form.page(errors));
  }

  private CorrectionForm form(FormData formData) {
    CaseView view = openCase();
    return CorrectionForm.of(view, view.caller(), sequence, formData)
        .orElseThrow(NotFoundException::new);
  }
}
