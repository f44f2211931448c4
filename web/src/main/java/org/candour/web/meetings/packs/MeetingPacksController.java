package org.candour.web.meetings.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.PackCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.meetings.MeetingPage;

/** Lists, creates, shows and sends the packs of a meeting. */
@Path("p/{partnership}/meetings/{body}/{meeting}/packs")
@Controller
@RequestScoped
public class MeetingPacksController extends AbstractPacksController {
  @PathParam("body")
  String body = "";

  @PathParam("meeting")
  String meeting = "";

  @Inject EmailAvailability email;

  @Override
  PackTarget.OfMeeting target() {
    return new PackTarget.OfMeeting(body, meeting);
  }

  /** Shows who the pack goes to, or leads to creating it if there is none. */
  @GET
  @Path("send")
  @Heavy
  public Response sendForm() {
    PackDispatch dispatch = dispatch();
    MultivaluedMap<String, String> known = new MultivaluedHashMap<>();
    dispatch
        .suggested()
        .forEach((id, yes) -> known.putSingle(FormAnswers.ANSWER + id, yes ? "yes" : "no"));
    return showSendForm(200, dispatch, new FormData(known), List.of());
  }

  @POST
  @Path("send")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Heavy
  public Response send(FormData formData) {
    PackDispatch dispatch = dispatch();
    FormAnswers answers = FormAnswers.allowingDepartures(dispatch.questions(), formData);
    List<FieldError> errors = new ArrayList<>(answers.errors());
    errors.addAll(CommandOptionFields.checkLength("why", formData));
    if (!errors.isEmpty()) {
      return showSendForm(422, dispatch, formData, errors);
    }
    // Sending is idempotent, so a double submission needs no key.
    return OutcomePage.of(
        packs.send(
            dispatch.meeting().caller().user(),
            target(),
            new PackCommand.SendPack(answers.values()),
            new CommandOptions(
                EntryBasis.ACT,
                Optional.empty(),
                Optional.of(formData.text("why")).filter(why -> !why.isEmpty()),
                Optional.empty(),
                Optional.empty())),
        sent -> {
          SendPackPage page = sendPage(sent, formData, List.of());
          return PageResponses.redirectTo(page.meetingUrl(), page.confirmation());
        },
        (status, reasons) ->
            showSendForm(
                status,
                dispatch,
                formData,
                reasons.stream().map(reason -> fieldError(reason, dispatch)).toList()));
  }

  private static FieldError fieldError(Reason reason, PackDispatch dispatch) {
    return FieldError.of(
        reason,
        reason
            .field()
            .filter(
                field ->
                    dispatch.questions().stream()
                        .anyMatch(question -> question.field().id().equals(field)))
            .map(field -> FormAnswers.ANSWER + field)
            .orElse(""));
  }

  private Response showSendForm(
      int status, PackDispatch dispatch, FormData formData, List<FieldError> errors) {
    MeetingView view = dispatch.meeting();
    return PageResponses.show(
        status,
        "packs/send.vm",
        MeetingPage.subpage(view.caller(), view, "Send the pack").failing(!errors.isEmpty()),
        sendPage(dispatch, formData, errors));
  }

  private SendPackPage sendPage(PackDispatch dispatch, FormData formData, List<FieldError> errors) {
    return SendPackPage.of(
        dispatch, email.isEnabled(dispatch.meeting().caller()), formData, errors);
  }

  private PackDispatch dispatch() {
    return packs.dispatch(user(), target()).orElseThrow(NotFoundException::new);
  }
}
