package org.candour.web.cases.steps;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered.Answer;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Lets a user confirm or dispute what was recorded of a meeting. */
@Path("p/{partnership}/cases/{reference}/history/{place}/meeting")
public class RecordConfirmationController extends AbstractTaskController {
  /** A user who confirms the record chooses that it is right. */
  private static final Map<String, Answer> ANSWERS =
      Map.of(
          "right",
          Answer.RIGHT,
          "not-there",
          Answer.NOT_THERE,
          "voted-otherwise",
          Answer.VOTED_OTHERWISE);

  private static final Control<Answer> ANSWER =
      Control.choice("answer", ANSWERS.entrySet(), Map.Entry::getKey, "Choose whether it is right")
          .map(Map.Entry::getValue);
  private static final Control<String> TEXT = Control.narrative("text", "The reason");

  @PathParam("place")
  long sequence;

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response submit(FormData data) {
    CaseView view = openCase();
    return thenNextTask(
        () ->
            flow(view)
                .reloading(() -> flow(openCase()))
                .submit(
                    data,
                    onCase(() -> command(data)),
                    CaseHeader.url(view.caller(), reference),
                    FlashMessage.RECORDED));
  }

  private CaseCommand command(FormData data) {
    return new CorrectionCommand.AnswerMeetingRecord(sequence, ANSWER.get(data), TEXT.find(data));
  }

  private FormFlow flow(CaseView view) {
    return FormFlow.of(
            "cases/steps/recorded.vm",
            CaseHeader.subpage(view, "Confirm the record of the meeting"),
            form -> found(RecordConfirmationPage.of(view, sequence)))
        .controls(ANSWER, TEXT)
        .refusalsAt(ANSWER.name());
  }
}
