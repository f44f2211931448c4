package org.candour.web.cases.steps;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Lets a user confirm or dispute what was recorded of a meeting. */
@Path("p/{partnership}/cases/{reference}/history/{place}/meeting")
@Controller
@RequestScoped
public class RecordConfirmationController extends AbstractController {
  @Inject CaseService caseService;

  @PathParam("place")
  long sequence;

  @GET
  public Response form() {
    return show(200, openCase(), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData formData) {
    CaseView view = openCase();
    RecordConfirmationForm filled = new RecordConfirmationForm(sequence, formData);
    if (!filled.errors().isEmpty()) {
      return show(422, view, formData, filled.errors());
    }
    return OutcomePage.of(
        caseService.execute(
            view.caller().user(),
            reference,
            filled.command(),
            CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), reference), FlashMessage.RECORDED),
        (status, reasons) ->
            show(status, openCase(), formData, reasons.stream().map(filled::errors).toList()));
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    RecordConfirmationPage page =
        RecordConfirmationPage.of(view, sequence, formData, errors)
            .orElseThrow(NotFoundException::new);
    return PageResponses.show(
        status,
        "cases/steps/recorded.vm",
        CaseHeader.subpage(view, "Confirm the record of the meeting").failing(!errors.isEmpty()),
        page);
  }
}
