package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.TimeRequest;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Where an action's owner asks for more time, and where the business unit answers. */
@Path("p/{partnership}/cases/{reference}/actions/{number: \\d{1,9}}/more-time")
public class ActionTimeController extends AbstractTaskController {
  @Inject ActionService actionService;

  @PathParam("number")
  String number = "";

  @GET
  public Response form() {
    ActionTimeForms forms = forms();
    ActionView view = forms.view();
    if (view.canAskForTime()) {
      return forms.request().show();
    }
    return view.action()
        .pendingTimeRequest()
        .filter(request -> view.canManage())
        .map(request -> forms.answer(openCase(), request).show())
        .orElseGet(() -> PageResponses.redirectTo(forms.actionUrl()));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    ActionTimeForms forms = forms();
    if (forms.view().canManage()) {
      return thenNextTask(() -> answer(forms, data));
    }
    require(forms.view().isOwner());
    return forms
        .request()
        .submit(
            data,
            options -> actionService.report(user(), reference, forms.requestCommand(data), options),
            forms.actionUrl(),
            FlashMessage.PROPOSAL_SENT);
  }

  /** A request that a colleague has answered is still found, so that nothing typed is lost. */
  private Response answer(ActionTimeForms forms, FormData data) {
    TimeRequest request = found(forms.view().action().timeRequest());
    return forms
        .answer(openCase(), request)
        .submit(
            data,
            options ->
                caseService.execute(user(), reference, forms.answerCommand(data, request), options),
            forms.actionUrl(),
            FlashMessage.RECORDED);
  }

  private ActionTimeForms forms() {
    return new ActionTimeForms(
        found(actionService.view(user(), reference, ActionView.id(number))),
        LondonTime.dayOf(now()));
  }
}
