package org.candour.web.meetings.bodies;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.DutyCommand;
import org.candour.domain.journal.DutyEvent.DutyDone;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.rule.Reason;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** The form that records a standing duty as done. */
record DutyForm(RecurringDuty duty, String body, String action, String back, FormData formData) {

  DutyDonePage page(List<FieldError> errors) {
    return new DutyDonePage(
        body,
        duty.name(),
        duty.owner().displayText(),
        ReasonView.of(duty.rule()),
        action,
        back,
        formData.text(DutyDone.NOTE),
        FieldError.messageFor(DutyDone.NOTE, errors),
        CommandOptionFields.of(
            formData, errors.stream().anyMatch(FieldError::overridable), "", errors),
        ErrorSummary.of(errors));
  }

  DutyCommand.DoDuty command() {
    return new DutyCommand.DoDuty(
        duty.id(), Optional.of(formData.text(DutyDone.NOTE)).filter(t -> !t.isEmpty()));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError toFieldError(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        switch (field) {
          case DutyDone.NOTE, "why" -> field;
          case "happened" -> formData.is("basis", "report") ? field : "basis";
          default -> "";
        });
  }
}
