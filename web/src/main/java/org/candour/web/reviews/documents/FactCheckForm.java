package org.candour.web.reviews.documents;

import java.time.LocalDate;
import java.util.List;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.journal.CommentEvent;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The controls with which a fact check is proposed, sent or declined. */
final class FactCheckForm {
  static final String PROPOSE = "propose-facts";
  static final String SEND = "send-facts";
  static final String DECLINE = "decline-facts";

  private static final Control<List<String>> AGENCIES =
      Control.checkboxes("agencies").required("Select the agencies that should check the draft");
  private static final Control<LocalDate> DUE =
      Control.date("facts-due", "The date for replies").required("Enter the date for replies");
  private static final Control<String> MESSAGE = Control.text("facts-message");
  private static final Control<String> REASON =
      Control.text("facts-reason").required("Enter why the draft will not be sent");

  private FactCheckForm() {}

  /** Returns the form as it opens, which holds the proposal if one is waiting. */
  static FormData initial(DocumentView document) {
    return document
        .factCheck()
        .proposed()
        .map(
            proposed ->
                FormData.empty()
                    .with(AGENCIES.name(), List.copyOf(proposed.event().agencies()))
                    .with(DUE.name(), proposed.event().closes())
                    .with(MESSAGE.name(), proposed.message()))
        .orElse(FormData.empty());
  }

  static FormFlow declare(FormFlow flow, FormData data) {
    return data.is("do", DECLINE)
        ? flow.controls(REASON).refusalAt(CommentEvent.FactCheckDeclined.REASON, REASON.name())
        : flow.controls(AGENCIES, DUE)
            .refusalAt("closes", DUE.name())
            .refusalAt(CommentEvent.DraftCirculated.MESSAGE, MESSAGE.name());
  }

  static CommentCommand command(FormData data, String review, String document, int version) {
    if (data.is("do", DECLINE)) {
      return new CommentCommand.DeclineFactCheck(review, document, REASON.get(data));
    }
    String message = MESSAGE.find(data).orElse("");
    return data.is("do", SEND)
        ? new CommentCommand.SendFactCheck(
            review, document, version, AGENCIES.get(data), DUE.get(data), message)
        : new CommentCommand.ProposeFactCheck(
            review, document, version, AGENCIES.get(data), DUE.get(data), message);
  }

  static FlashMessage confirmation(FormData data) {
    return switch (data.text("do")) {
      case SEND -> FlashMessage.FACT_CHECK_SENT;
      case DECLINE -> FlashMessage.FACT_CHECK_DECLINED;
      default -> FlashMessage.FACT_CHECK_PROPOSED;
    };
  }
}
