package org.candour.web.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Lets users declare their own conflict of interest, which removes their access to the case. */
@Path("p/{partnership}/cases/{reference}/conflict")
public class ConflictController extends AbstractPageController {
  private static final Control<String> REASON = Control.narrative("reason", "The reason");

  @Inject AccessService accessService;

  public record View(String caseTitle, String action, String back) {}

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  public Response declare(FormData data) {
    CaseView view = openCase();
    Caller caller = view.caller();
    AccessCommand command =
        new AccessCommand.DeclareConflict(caller.user().person(), REASON.find(data).orElse(""));
    return flow(view)
        .reloading(() -> flow(openCase()))
        .submit(
            data,
            options -> accessService.execute(caller.user(), reference, command, options),
            AccessRequestController.caseListUrl(caller),
            FlashMessage.CONFLICT);
  }

  static FormFlow flow(CaseView view) {
    return FormFlow.of(form -> page(view)).controls(REASON);
  }

  private static FormPage page(CaseView view) {
    String back = CaseHeader.url(view);
    return new FormPage(
        "access/conflict.vm",
        CaseHeader.subpage(view, "Declare a conflict of interest"),
        new View(CaseHeader.name(view), back + "/conflict", back));
  }
}
