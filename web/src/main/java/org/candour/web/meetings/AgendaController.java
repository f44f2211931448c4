package org.candour.web.meetings;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.meetings.MeetingView;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.JournalEntry;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Puts a review's decision on the agenda of an existing or a new meeting. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/plan-meeting")
public class AgendaController extends AbstractTaskController {
  @Inject ListService listService;
  @Inject MeetingEmailWarning emailWarning;

  @GET
  public Response form() {
    AgendaForm form = open(FormData.empty());
    return form.flow().show(form.joint().tickAll(FormData.empty()));
  }

  /** Lists the decision. Warnings about a new meeting's date are shown first. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response plan(FormData data) {
    AgendaForm form = open(data);
    FormFlow flow = form.flow().reloading(() -> open(data).flow());
    if (form.proposed(data).needsConfirmation(data)) {
      return flow.ifValid(data, () -> flow.show(data));
    }
    if (form.isNewMeeting(data)) {
      return thenNextTask(() -> bookMeeting(form, flow, data));
    }
    return thenNextTask(
        () ->
            flow.submit(
                data,
                options ->
                    meetingService.list(
                        user(), form.body(), form.meeting().get(data), form.items(data), options),
                meeting -> PageResponses.redirectTo(itemUrl(meeting), FlashMessage.LISTED)));
  }

  /**
   * Creates the meeting together with its item, so that a refusal leaves no empty meeting behind.
   */
  private Response bookMeeting(AgendaForm form, FormFlow flow, FormData data) {
    return flow.submit(
        data,
        options -> meetingService.call(user(), form.booking(data), form.items(data), options),
        meeting -> {
          MeetingDetailsFields.saveForNewMeeting(meetingService, meeting, data);
          return PageResponses.redirectTo(
              itemUrl(meeting),
              emailWarning.of(meeting).isEmpty()
                  ? FlashMessage.BOOKED
                  : FlashMessage.BOOKED_NOT_EMAILED);
        });
  }

  /** Opens the item that was listed last, wherever it comes on the agenda. */
  private static String itemUrl(MeetingView meeting) {
    ItemListed listed =
        meeting.history().stream()
            .map(JournalEntry::event)
            .filter(ItemListed.class::isInstance)
            .map(ItemListed.class::cast)
            .reduce((earlier, later) -> later)
            .orElseThrow();
    return MeetingPage.address(meeting) + Urls.of("items", listed.item());
  }

  private AgendaForm open(FormData data) {
    AgendaForm form = found(AgendaForm.of(openCase(), review, step, listService.meetings(user())));
    return form.withDateNotes(
            meetingService.dateWarnings(user(), form.item(), form.candidateDays(data)))
        .withVacancies(meetingService.vacancies(user(), form.body()));
  }
}
