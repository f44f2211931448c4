package org.candour.engine.actions;

import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates asking for more time for an action, and declining it. */
record TimeRequestValidator(ActionStatus action, ValidationResult result) {

  void validate(ActionPlanEvent.ActionTimeRequested request, Authority authority, PersonId by) {
    if (authority.isBusinessUnit(by) || !authority.represents(by, action.agency())) {
      result.addViolation(Reason.authority("Only the action’s owner can ask for more time."));
    }
    if (!action.state().isOpen()) {
      result.addViolation(Reason.integrity("action", "This action is no longer open."));
    } else if (request.until().isBefore(authority.day())) {
      result.addViolation(Reason.input("until", "Enter today’s date or a later one."));
    } else if (!request.until().isAfter(action.by())) {
      result.addViolation(
          Reason.input(
              "until",
              "Enter a date after "
                  + LondonTime.format(action.by())
                  + ", when the action is due."));
    }
    requireReason(request, "Enter why you need more time.");
  }

  void validate(ActionPlanEvent.ActionTimeDeclined declined) {
    if (action.pendingTimeRequest().isEmpty()) {
      result.addViolation(
          Reason.integrity("action", "This request is not waiting for an answer.")
              .withRemedy("Reload the page. It may have been answered or changed."));
    }
    requireReason(declined, "Enter why you are declining.");
  }

  private void requireReason(JournalEvent event, String ifMissing) {
    result.addViolation(NarrativeCheck.required(event.answers(), ActionChanged.REASON, ifMissing));
  }
}
