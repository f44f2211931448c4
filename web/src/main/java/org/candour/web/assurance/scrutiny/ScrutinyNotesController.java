package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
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
import org.jspecify.annotations.Nullable;

/** Shows and records a scrutineer's notes on a case and the partnership's answers. */
@Path("p/{partnership}/cases/{reference}/scrutiny")
@Controller
@RequestScoped
public class ScrutinyNotesController extends AbstractController {
  @Inject CaseService caseService;

  @GET
  public Response read(@QueryParam("done") @Nullable String done) {
    return show(200, openCase(), FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData formData) {
    CaseView view = openCase();
    Caller caller = view.caller();
    ScrutinyNoteForm scrutinyNoteForm = new ScrutinyNoteForm(formData);
    if (!scrutinyNoteForm.errors().isEmpty()) {
      return show(422, view, formData, scrutinyNoteForm.errors(), "");
    }
    return OutcomePage.of(
        caseService.execute(
            caller.user(),
            reference,
            scrutinyNoteForm.command(),
            CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(caller, reference) + "/scrutiny", FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                openCase(),
                formData,
                reasons.stream().map(scrutinyNoteForm::errors).toList(),
                ""));
  }

  private Response show(
      int status, CaseView view, FormData formData, List<FieldError> errors, String banner) {
    return PageResponses.show(
        status,
        "scrutiny/notes.vm",
        CaseHeader.subpage(view, view.title() + ": scrutiny")
            .failing(!errors.isEmpty())
            .withBanner(banner),
        ScrutinyNotesPage.of(view, view.caller(), formData, errors));
  }
}
