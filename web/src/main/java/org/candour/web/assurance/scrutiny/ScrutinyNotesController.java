package org.candour.web.assurance.scrutiny;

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
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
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
public class ScrutinyNotesController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response read(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    FormData formData = new FormData(form);
    ScrutinyNoteForm scrutinyNoteForm = new ScrutinyNoteForm(formData);
    if (!scrutinyNoteForm.errors().isEmpty()) {
      return show(422, view, formData, scrutinyNoteForm.errors(), "");
    }
    return OutcomePage.of(
        casework
            .cases()
            .execute(
                caller.who(),
                reference,
                scrutinyNoteForm.command(),
                CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(caller, reference) + "/scrutiny", FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                open(security),
                formData,
                reasons.stream().map(scrutinyNoteForm::errors).toList(),
                ""));
  }

  private Response show(
      int status, CaseView view, FormData formData, List<FieldError> wrong, String banner) {
    return pages.show(
        status,
        "scrutiny/notes.vm",
        CaseHeader.subpage(view, view.title() + ": scrutiny")
            .failing(!wrong.isEmpty())
            .withBanner(banner),
        ScrutinyNotesPage.of(view, view.caller(), formData, wrong));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
