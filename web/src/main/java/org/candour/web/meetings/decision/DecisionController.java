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
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.store.ReadKind;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.http.MaxBodySize;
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
    MultivaluedMap<String, String> begun = new MultivaluedHashMap<>();
    begun.putSingle("option", option);
    begun.putSingle("basis", basis);
    FormData formData = new FormData(begun);
    DecisionForm form = form(formData);
    if (!stage.isEmpty() && !form.isChosen()) {
      return show(422, form, DecisionStage.CHOOSE, List.of(DecisionForm.notChosen()));
    }
    return show(
        200,
        form.prefilled(),
        form.isChosen() ? DecisionStage.ANSWER : DecisionStage.CHOOSE,
        List.of());
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    DecisionForm form = form(formData);
    List<FieldError> errors = form.errors();
    FormStage at = FormStage.of(formData, errors);
    if (at != FormStage.SEND) {
      DecisionStage stage = at == FormStage.CHECK ? DecisionStage.CHECK : DecisionStage.ANSWER;
      return show(errors.isEmpty() ? 200 : 422, form, stage, errors);
    }
    if (!CommandOptionFields.hasVersionTag(formData)) {
      return show(
          428, form, DecisionStage.ANSWER, List.of(CommandOptionFields.missingVersionError()));
    }
    return OutcomePage.of(
        meetingService.execute(
            user(), body, meeting, form.command(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                MeetingPage.address(view.caller(), body, meeting), FlashMessage.DECIDED),
        (status, reasons) -> {
          DecisionForm again = form(formData);
          return show(
              status, again, DecisionStage.ANSWER, reasons.stream().map(again::errors).toList());
        });
  }

  @GET
  @Path("disagree")
  public Response disagreement() {
    return show(200, form(FormData.empty()), DecisionStage.DISAGREE, List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Path("disagree")
  public Response disagree(FormData formData) {
    DecisionForm form = form(formData);
    if (!form.validateDisagreement().isEmpty()) {
      return show(422, form, DecisionStage.DISAGREE, form.validateDisagreement());
    }
    if (!CommandOptionFields.hasVersionTag(formData)) {
      return show(
          428, form, DecisionStage.DISAGREE, List.of(CommandOptionFields.missingVersionError()));
    }
    return OutcomePage.of(
        meetingService.execute(
            user(), body, meeting, form.disagreement(), CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                MeetingPage.address(view.caller(), body, meeting), FlashMessage.DISAGREED),
        (status, reasons) -> {
          DecisionForm again = form(formData);
          return show(
              status, again, DecisionStage.DISAGREE, reasons.stream().map(again::errors).toList());
        });
  }

  private Response show(
      int status, DecisionForm form, DecisionStage stage, List<FieldError> errors) {
    DecisionPage page = form.page(errors);
    return PageResponses.show(
        status,
        "meetings/decision/" + stage.template(),
        MeetingPage.subpage(form.meeting().caller(), form.meeting(), page.step())
            .failing(!errors.isEmpty()),
        page);
  }

  private DecisionForm form(FormData formData) {
    MeetingView at = openMeeting(body, meeting);
    ItemStanding standing = at.status().item(item).orElseThrow(NotFoundException::new);
    String listed =
        at.cases().containsKey(standing.caseId())
            ? at.cases().get(standing.caseId()).reference()
            : "";
    CaseView view =
        caseService.view(user(), listed, ReadKind.CASE).orElseThrow(NotFoundException::new);
    return DecisionForm.of(at, standing, view, view.caller(), formData)
        .orElseThrow(NotFoundException::new);
  }
}
