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

/** The form that ends a reviewer's appointment. */
record RemoveReviewerForm(ReviewerSelection selection) {
  private static final Control<String> REASON =
      required(
              question(
                  CommissionEvent.REASON, "Why is the appointment ending?", FieldKind.NARRATIVE))
          .map(Value::displayText);

  public record View(FormFrame frame, String name) {}

  FormFlow flow() {
    View view = new View(selection.frame(), selection.reviewer().orElseThrow().name());
    return FormFlow.of("commission/end.vm", selection.layout(), form -> view)
        .controls(REASON, OVERRIDE_REASON)
        .refusals(atAnswers(REASON));
  }

  CommissionCommand command(FormData data) {
    return new CommissionCommand.RemoveReviewer(
        selection.review().id(), selection.entry(), REASON.get(data));
  }
}
