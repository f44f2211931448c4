package org.candour.web.meetings.decision;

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
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseService;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.FormData;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingPage;

/**
 * Decides an item at a meeting: choose the option, enter the answers and votes, check them and
 * submit.
 */
@Path("p/{partnership}/meetings/{body}/{meeting}/items/{item}")
@Controller
@RequestScoped
public class DecisionController extends AbstractController {
  @Inject CaseService caseService;
  @Inject MeetingService meetingService;

  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @PathParam("item")
  String item = "";

  @GET
  public Response form(
      @QueryParam("option") @DefaultValue("") String option,
      @QueryParam("basis") @DefaultValue("") String basis,
      @QueryParam("stage") @DefaultValue("") String stage) {
    FormData data = FormData.empty().with("option", option).with("basis", basis);
    DecisionForm form = open();
    if (stage.isEmpty() && form.option().find(data).isEmpty()) {
      return form.choiceFlow().show(data);
    }
    return form.choiceFlow().ifValid(data, () -> form.decisionFlow().show(form.prefill(data)));
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    DecisionForm form = open();
    return form.decisionFlow()
        .reloading(() -> open().decisionFlow())
        .submit(
            data,
            options -> meetingService.execute(user(), body, meeting, form.command(data), options),
            MeetingPage.address(form.meeting()),
            FlashMessage.DECIDED);
  }

  @GET
  @Path("disagree")
  public Response disagreement() {
    return open().disagreementFlow().show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("disagree")
  public Response disagree(FormData data) {
    DecisionForm form = open();
    return form.disagreementFlow()
        .reloading(() -> open().disagreementFlow())
        .submit(
            data,
            options ->
                meetingService.execute(user(), body, meeting, form.disagreement(data), options),
            MeetingPage.address(form.meeting()),
            FlashMessage.DISAGREED);
  }

  private DecisionForm open() {
    MeetingView meetingView = openMeeting(body, meeting);
    ItemStanding standing = meetingView.status().item(item).orElseThrow(NotFoundException::new);
    return meetingView
        .label(standing)
        .flatMap(label -> caseService.view(user(), label.reference(), ReadKind.CASE))
        .flatMap(caseView -> DecisionForm.of(meetingView, standing, caseView))
        .orElseThrow(NotFoundException::new);
  }
}
