package org.candour.web.meetings;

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
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.MeetingService;
import org.candour.application.meetings.MeetingView;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.rule.Reason;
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

/** Puts a review's decision on the agenda of an existing or a new meeting. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/plan-meeting")
@Controller
@RequestScoped
public class AgendaController extends AbstractController {
  @Inject MeetingService meetingService;
  @Inject ListService listService;
  @Inject Casework casework;

  @PathParam("review")
  String review = "";

  @PathParam("step")
  String step = "";

  @GET
  public Response form() {
    return show(200, openCase(), FormData.empty(), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response plan(FormData formData) {
    CaseView view = openCase();
    Caller caller = view.caller();
    AgendaForm agendaForm = requireForm(view, formData);
    if (!agendaForm.errors().isEmpty()) {
      return show(422, view, formData, agendaForm.errors());
    }
    if (agendaForm.proposed().needsConfirmation(formData)) {
      return show(200, view, formData, List.of());
    }
    return OutcomePage.of(
        addItem(caller.user(), agendaForm, CommandOptionFields.options(formData)),
        meetingView -> {
          if (agendaForm.isNewMeeting()) {
            MeetingDetailsFields.saveForNewMeeting(casework, meetingView, formData);
          }
          return PageResponses.redirectTo(
              MeetingPage.address(
                  meetingView.caller(), agendaForm.body(), meetingView.status().meeting()),
              agendaForm.isNewMeeting() ? FlashMessage.BOOKED : FlashMessage.LISTED);
        },
        (status, reasons) -> showRefusal(status, formData, reasons));
  }

  /**
   * Adds the item. A new meeting is created together with its item, so that a refusal leaves no
   * empty meeting behind.
   */
  private Outcome<MeetingView> addItem(TenantUser user, AgendaForm form, CommandOptions options) {
    return form.isNewMeeting()
        ? meetingService.call(
            user,
            new NewMeetingCommand.CallMeeting(form.body(), form.startsAt(), form.mode()),
            form.item(),
            options)
        : meetingService.execute(user, form.body(), form.meeting(), form.item(), options);
  }

  private Response showRefusal(int status, FormData formData, List<Reason> reasons) {
    return show(status, openCase(), formData, reasons.stream().map(AgendaForm::errors).toList());
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "meetings/agenda.vm",
        CaseHeader.subpage(view, "Book the meeting").failing(!errors.isEmpty()),
        requireForm(view, formData).page(errors));
  }

  private AgendaForm requireForm(CaseView view, FormData formData) {
    return AgendaForm.of(
            view, view.caller(), review, step, listService.meetings(view.caller().user()), formData)
        .map(
            form ->
                form.withDateNotes(
                    days -> meetingService.dateWarnings(view.caller().user(), form.item(), days)))
        .orElseThrow(NotFoundException::new);
  }
}
