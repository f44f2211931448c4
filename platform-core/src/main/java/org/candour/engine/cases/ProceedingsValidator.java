package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.form.Field;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.ValidationResult;

/** Validates the business unit's update on parallel proceedings. */
record ProceedingsValidator(CaseContext context, ValidationResult result) {

  void validate(ProceedingsEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can update parallel proceedings.")
              .withRemedy("Tell the business unit what has changed."));
    } else if (context.assessment().matter().isPresent()) {
      result.addViolation(Reason.integrity("what", "Only a case can have parallel proceedings."));
    } else {
      require(
          event, ProceedingsEvent.ProceedingsUpdated.NAME, "Enter which proceedings these are.");
      require(
          event, ProceedingsEvent.ProceedingsUpdated.POSITION, "Enter how the proceedings stand.");
      for (Field field : ProceedingsUpdate.FIELDS) {
        result.addViolation(
            Optional.ofNullable(event.answers().get(field.id())).flatMap(field::validate));
      }
    }
  }

  private void require(ProceedingsEvent event, String key, String message) {
    if (event.textOf(key).isBlank()) {
      result.addViolation(Reason.input(key, message));
    }
  }
}
