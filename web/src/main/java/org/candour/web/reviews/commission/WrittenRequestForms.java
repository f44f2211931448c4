package org.candour.web.reviews.commission;

import static org.candour.web.common.form.CommandOptionFields.OVERRIDE_REASON;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.reviews.commission.CommissionControls.atAnswers;
import static org.candour.web.reviews.commission.CommissionControls.required;

import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.CommissionEvent;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;
import org.candour.web.common.form.QuestionControls;

/** The forms for a written request to the reviewer, and for their reply. */
record WrittenRequestForms(ReviewerSelection selection) {
  private static final Control<String> REQUEST = message("What do you need from the reviewer?");
  private static final Control<Value> BY = required(question("by", "Reply by", FieldKind.DAY));
  private static final Control<String> REPLY = message("Your reply");

  public record ReplyView(FormFrame frame, String request) {}

  FormFlow requestFlow() {
    return FormFlow.of("commission/request.vm", selection.layout(), form -> selection.frame())
        .controls(REQUEST, BY, OVERRIDE_REASON)
        .refusals(atAnswers(REQUEST, BY));
  }

  CommissionCommand requestCommand(FormData data) {
    return new CommissionCommand.AskReviewer(
        selection.review().id(), REQUEST.get(data), BY.find(data).flatMap(QuestionControls::day));
  }

  FormFlow replyFlow() {
    ReplyView view =
        new ReplyView(selection.frame(), selection.request().orElseThrow().asked().text());
    return FormFlow.of("commission/reply.vm", selection.layout(), form -> view)
        .controls(REPLY, OVERRIDE_REASON)
        .refusals(atAnswers(REPLY));
  }

  CommissionCommand replyCommand(FormData data) {
    return new CommissionCommand.ReplyAsReviewer(
        selection.review().id(), selection.sequence(), REPLY.get(data));
  }

  private static Control<String> message(String label) {
    return required(question(CommissionEvent.MESSAGE, label, FieldKind.NARRATIVE))
        .map(Value::displayText);
  }
}
