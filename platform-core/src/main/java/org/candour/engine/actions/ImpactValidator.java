package org.candour.engine.actions;

import java.time.LocalDate;
import org.candour.domain.journal.ActionPlanEvent.ImpactCheckBooked;
import org.candour.domain.journal.ActionPlanEvent.ImpactChecked;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the booking and the result of a check on a completed action.
 *
 * @param day the day on which the event happened
 */
record ImpactValidator(ActionStatus action, LocalDate day, ValidationResult result) {

  void validate(ImpactCheckBooked booked) {
    requireCompletedBy(booked.on(), "on");
  }

  void validate(ImpactChecked checked) {
    requireCompletedBy(day, "happened");
    if (checked.result() != ImpactChecked.Result.TOO_EARLY) {
      if (checked.next().isPresent()) {
        result.addViolation(
            Reason.input("next", "Only enter another date if it is too early to say."));
      }
    } else if (checked.next().filter(day::isBefore).isEmpty()) {
      result.addViolation(Reason.input("next", "Enter a later date on which to check again."));
    }
  }

  private void requireCompletedBy(LocalDate checkedOn, String field) {
    if (action.state() != ActionStatus.State.ACCEPTED) {
      result.addViolation(
          Reason.integrity("action", "This action has not been completed.")
              .withRemedy("You can check its impact once it has been signed off."));
      return;
    }
    action
        .outcome()
        .map(done -> done.when().day())
        .filter(checkedOn::isBefore)
        .ifPresent(
            done ->
                result.addViolation(
                    Reason.integrity(
                        field,
                        "The check cannot be before the action was done, on "
                            + LondonTime.format(done)
                            + ".")));
  }
}
