package org.candour.web.cases.overview;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.StepTarget;
import org.candour.application.common.command.TargetCommand;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.TargetsForm;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Saves the targets that the business unit sets on the page of all tasks and dates. */
@Path("p/{partnership}/cases/{reference}/targets")
public class TargetsController extends AbstractPageController {

  @GET
  public Response form(@Context UriInfo uriInfo) {
    return PageResponses.redirectKeepingQuery(page(open().view()), uriInfo);
  }

  @POST
  public Response save(FormData sent) {
    TargetsForm form = open();
    FormFlow flow = form.flow();
    return flow.merge(sent, data -> flow.ifValid(data, () -> save(form, flow, data)));
  }

  private Response save(TargetsForm form, FormFlow flow, FormData data) {
    List<TargetCommand.SetTargets.Target> changes = form.changes(data);
    return changes.isEmpty()
        ? PageResponses.redirectTo(page(form.view()), FlashMessage.TARGETS_SAVED)
        : flow.submit(
            data,
            options ->
                caseService.execute(
                    user(), reference, new TargetCommand.SetTargets(changes), options),
            page(form.view()),
            FlashMessage.TARGETS_SAVED);
  }

  private TargetsForm open() {
    CaseView view = openCase();
    require(StepTarget.canSet(view));
    return TargetsForm.of(view);
  }

  private static String page(CaseView view) {
    return CaseHeader.url(view) + "/steps";
  }
}
