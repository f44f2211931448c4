package org.candour.engine.cases;

import java.time.LocalDate;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.ContactPause;
import org.candour.engine.validation.ValidationResult;

/** Validates pausing and resuming contact with the family. */
record ContactPauseValidator(CaseContext context, ValidationResult result) {

  static boolean handles(JournalEvent event) {
    return event instanceof ContactEvent.ContactPaused
        || event instanceof ContactEvent.ContactResumed;
  }

  void validate(ContactEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can pause or resume contact with the family.")
              .withRemedy("Tell the business unit who has asked, and why."));
    } else if (context.assessment().matter().isPresent()) {
      result.addViolation(Reason.integrity("what", "Only a case has a family to contact."));
    } else if (event instanceof ContactEvent.ContactPaused paused) {
      validateDetails(paused);
    } else if (ContactPause.in(context.caseFile().journal()).isEmpty()) {
      result.addViolation(Reason.integrity("what", "Contact with the family is not paused."));
    }
  }

  private void validateDetails(ContactEvent.ContactPaused paused) {
    Value askedBy = new Value.Text(paused.textOf(ContactFields.PAUSE_ASKED_BY));
    if (askedBy.displayText().isBlank()) {
      result.addViolation(
          Reason.input("askedBy", "Enter who asked you not to approach the family."));
    } else {
      result.addViolation(
          ContactFields.PAUSE_ASKED_BY_FIELD
              .validate(askedBy)
              .map(reason -> reason.about("askedBy")));
    }
    LocalDate today = LondonTime.dayOf(context.proposal().now());
    if (paused.since().isAfter(today)) {
      result.addViolation(
          Reason.input("since", "The date they asked must be today or in the past."));
    }
    if (!paused.checkOn().isAfter(today) || paused.checkOn().isAfter(today.plusYears(1))) {
      result.addViolation(
          Reason.input(
              "checkOn",
              "The date to check the pause must be in the 12 months after "
                  + LondonTime.format(today)
                  + "."));
    }
  }
}
