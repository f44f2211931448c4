package org.candour.web.reviews.commission;

import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.journal.CommissionEvent;
import org.candour.engine.assessment.UninvitedReviewer;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/** The form that gives access to a reviewer who was appointed outside the service. */
record InviteReviewerForm(ReviewerSelection selection) {
  private static final Control<String> NAME =
      Control.text(CommissionEvent.NAME).required("Enter the reviewer’s name");
  private static final Control<String> ADDRESS =
      Control.text(CommissionEvent.ADDRESS).required("Enter the reviewer’s email address");

  public record View(FormFrame frame, String name) {}

  FormFlow flow() {
    String entered =
        UninvitedReviewer.of(selection.review().review(), selection.view().caseView().history())
            .map(UninvitedReviewer::name)
            .orElse("");
    return FormFlow.of(
            "commission/invite.vm",
            selection.layout(),
            form -> new View(selection.frame(), NAME.find(form.data()).orElse(entered)))
        .controls(NAME, ADDRESS);
  }

  CommissionCommand command(FormData data, boolean handOver) {
    return new CommissionCommand.InviteReviewer(
        selection.review().id(), NAME.get(data), ADDRESS.get(data), handOver);
  }
}
