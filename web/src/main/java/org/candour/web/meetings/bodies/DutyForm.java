package org.candour.web.meetings.bodies;

import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.journal.Happening.DutyDone;
import org.candour.pathway.StandingDuty;
import org.candour.rule.Reason;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.ReasonView;

/** The form that records a standing duty as done. */
record DutyForm(StandingDuty duty, String body, String action, String back, Submitted said) {

  DutyDonePage page(List<FieldError> wrong) {
    return new DutyDonePage(
        body,
        duty.name(),
        duty.owner().said(),
        ReasonView.of(duty.rule()),
        action,
        back,
        said.text(DutyDone.NOTE),
        FieldError.with(DutyDone.NOTE, wrong),
        TermsFields.of(said, wrong.stream().anyMatch(FieldError::yields), "", wrong),
        ErrorSummary.of(wrong));
  }

  Command.DoDuty command() {
    return new Command.DoDuty(
        duty.id(), Optional.of(said.text(DutyDone.NOTE)).filter(t -> !t.isEmpty()));
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(
        reason,
        switch (field) {
          case DutyDone.NOTE, "why" -> field;
          case "happened" -> said.is("basis", "report") ? field : "basis";
          default -> "";
        });
  }
}
