package org.candour.web.meetings.packs;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.candour.application.common.command.PackCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.packs.PackDispatch;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.rule.Reason;
import org.candour.http.Heavy;
import org.candour.http.MaxBodySize;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.form.FormView;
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
    FormData suggested = FormData.empty();
    for (Map.Entry<String, Boolean> answer : dispatch.suggested().entrySet()) {
      suggested =
          suggested.with(FormAnswers.ANSWER + answer.getKey(), answer.getValue() ? "yes" : "no");
    }
    return flow(dispatch).show(suggested);
  }

  @POST
  @Path("send")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  @Heavy
  public Response send(FormData formData) {
    PackDispatch dispatch = dispatch();
    PackCommand.SendPack command =
        new PackCommand.SendPack(FormAnswers.of(dispatch.questions(), formData).values());
    return flow(dispatch)
        .submit(
            formData,
            options -> packs.send(user(), target(), command, options),
            sent -> {
              SendPackPage page = sendPage(sent, FormView.empty());
              return PageResponses.redirectTo(page.meetingUrl(), page.confirmation());
            });
  }

  private FormFlow flow(PackDispatch dispatch) {
    MeetingView view = dispatch.meeting();
    Page layout = MeetingPage.subpage(view.caller(), view, "Send the pack");
    return FormFlow.of(form -> new FormPage("packs/send.vm", layout, sendPage(dispatch, form)))
        .check(data -> FormAnswers.allowingDepartures(dispatch.questions(), data).errors())
        .controls(CommandOptionFields.OVERRIDE_REASON)
        .refusals(reasons -> reasons.stream().map(reason -> fieldError(reason, dispatch)).toList());
  }

  private static FieldError fieldError(Reason reason, PackDispatch dispatch) {
    String field = reason.field().orElse("");
    boolean asked =
        dispatch.questions().stream().anyMatch(question -> question.field().id().equals(field));
    return FieldError.of(reason, asked ? FormAnswers.ANSWER + field : "");
  }

  private SendPackPage sendPage(PackDispatch dispatch, FormView form) {
    return SendPackPage.of(dispatch, email.isEnabled(dispatch.meeting().caller()), form);
  }

  private PackDispatch dispatch() {
    return packs.dispatch(user(), target()).orElseThrow(NotFoundException::new);
  }
}
