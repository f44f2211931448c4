package org.candour.web.cases.ending;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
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
 * Closes a case that was opened by mistake. Asks for the reason and any case that it duplicates,
 * then shows a preview.
 */
@Path("p/{partnership}/cases/{reference}/set-aside")
@Controller
@RequestScoped
public class SetAsideController extends AbstractController {
  @Inject CaseService caseService;

  @GET
  public Response form() {
    return show(200, FormStage.FORM, form(FormData.empty()), List.of());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent) {
    FormData formData = new FormData(sent);
    SetAsideForm form = form(formData);
    List<FieldError> errors = form.errors();
    FormStage stage = FormStage.of(formData, errors);
    if (stage != FormStage.SEND) {
      return show(errors.isEmpty() ? 200 : 422, stage, form, errors);
    }
    if (!CommandOptionFields.hasVersionTag(formData)) {
      return show(428, FormStage.FORM, form, List.of(CommandOptionFields.missingVersionError()));
    }
    return OutcomePage.of(
        caseService.execute(
            form.view().caller().user(),
            reference,
            form.command(),
            CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), view.reference()), FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                FormStage.FORM,
                form(formData),
                reasons.stream().map(SetAsideForm::errors).toList()));
  }

  private Response show(int status, FormStage stage, SetAsideForm form, List<FieldError> errors) {
    return pages.show(
        status,
        "cases/ending/" + stage.template() + ".vm",
        CaseHeader.subpage(form.view(), "Close a case that was opened by mistake")
            .failing(!errors.isEmpty()),
        form.page(errors));
  }

  /** Builds the form. Responds with 404 to users outside the business unit. */
  private SetAsideForm form(FormData formData) {
    CaseView view = openCase();
    if (!view.caller().inBusinessUnit()) {
      throw new NotFoundException();
    }
    return new SetAsideForm(view, formData);
  }
}
