package org.candour.engine.people;

import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates the events about imported history. */
record HistoryValidator(PeopleContext context, ValidationResult result) {
  private static final Field REASON =
      Field.ofPersonal(HistoryEvent.HistoryRemoved.REASON, "Reason", FieldKind.NARRATIVE);

  void validate(HistoryEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can import or remove history.")
              .withRemedy("Ask the business unit to do it."));
    }
    if (event instanceof HistoryEvent.HistoryRemoved) {
      Value reason = event.answers().getOrDefault(REASON.id(), new Value.NotKnown()).open();
      if (reason instanceof Value.Text text && !text.text().isBlank()) {
        result.addViolation(REASON.validate(reason));
      } else {
        result.addViolation(Reason.input(REASON.id(), "Enter why you are removing it."));
      }
    }
  }
}
