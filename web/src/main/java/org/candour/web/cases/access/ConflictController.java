package org.candour.web.cases.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Lets users declare their own conflict of interest, which removes their access to the case. */
@Path("p/{partnership}/cases/{reference}/conflict")
@Controller
@RequestScoped
public class ConflictController extends AbstractController {
  private static final String REASON = "reason";

  @Inject AccessService accessService;

  @GET
  public Response form() {
    return show(200, openCase(), FormData.empty(), List.of());
  }

  @POST
  public Response declare(FormData formData) {
    CaseView view = openCase();
    Caller caller = view.caller();
    List<FieldError> errors = CommandOptionFields.checkLength(REASON, formData);
    if (!errors.isEmpty()) {
      return show(422, view, formData, errors);
    }
    AccessCommand command =
        new AccessCommand.DeclareConflict(caller.user().person(), formData.text(REASON));
    return OutcomePage.of(
        accessService.execute(
            caller.user(), reference, command, CommandOptionFields.options(formData)),
        done ->
            PageResponses.redirectTo(
                AccessRequestController.caseListUrl(caller), FlashMessage.CONFLICT),
        (status, reasons) ->
            show(
                status,
                openCase(),
                formData,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    Caller caller = view.caller();
    String address = CaseHeader.url(caller, view.reference());
    return PageResponses.show(
        status,
        "access/conflict.vm",
        CaseHeader.subpage(view, "Declare a conflict of interest").failing(!errors.isEmpty()),
        new ConflictPage(
            CaseHeader.name(view),
            address + "/conflict",
            address,
            formData.text(REASON),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }
}
