package org.candour.engine.meetings;

import java.util.Optional;
import org.candour.domain.journal.MeetingEvent.AgendaOrdered;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.ValidationResult;

/** Validates a change to the order of an agenda. */
record AgendaOrderValidator(BodyFile bodyFile, MeetingStatus meeting, ValidationResult result) {

  void validate(AgendaOrdered ordered, boolean byBusinessUnit) {
    if (!byBusinessUnit) {
      result.addViolation(
          Reason.authority("Only the business unit can change the order of the agenda.")
              .withRemedy("Ask the business unit to move the item."));
    }
    boolean onlyFixesNumbers =
        AgendaOrder.of(BusinessAgenda.of(bodyFile), meeting)
            .fix(meeting.meeting())
            .equals(Optional.of(ordered));
    if (!onlyFixesNumbers
        && !MinutesStatus.in(meeting.meeting(), bodyFile.journal()).sent().isEmpty()) {
      result.addViolation(
          Reason.integrity(
              "item", "The order cannot be changed, because the minutes have been sent."));
    }
  }
}
