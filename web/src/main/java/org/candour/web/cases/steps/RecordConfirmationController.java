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
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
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

/** Lets a user confirm or dispute what was recorded of a meeting. */
@Path("p/{partnership}/cases/{reference}/history/{place}/meeting")
@Controller
@RequestScoped
public class RecordConfirmationController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("place")
  long place;

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, open(security), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    CaseView view = open(security);
    FormData formData = new FormData(form);
    RecordConfirmationForm filled = new RecordConfirmationForm(place, formData);
    if (!filled.errors().isEmpty()) {
      return show(422, view, formData, filled.errors());
    }
    return OutcomePage.of(
        casework
            .cases()
            .execute(
                view.caller().who(),
                reference,
                filled.command(),
                CommandOptionFields.options(formData)),
        caseView ->
            PageResponses.redirectTo(
                CaseHeader.url(view.caller(), reference), FlashMessage.RECORDED),
        (status, reasons) ->
            show(status, open(security), formData, reasons.stream().map(filled::errors).toList()));
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> wrong) {
    RecordConfirmationPage page =
        RecordConfirmationPage.of(view, place, formData, wrong).orElseThrow(NotFoundException::new);
    return pages.show(
        status,
        "cases/steps/recorded.vm",
        CaseHeader.subpage(view, "Confirm the record of the meeting").failing(!wrong.isEmpty()),
        page);
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
