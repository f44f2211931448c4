package org.candour.engine.cases;

import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.ProgressEvent.DecisionScheduled;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDatePlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.ValidationResult;

/** Validates the scheduling, extension and completion of steps. */
final class ProgressEventValidator {
  private ProgressEventValidator() {}

  static void validate(
      ProgressEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (event instanceof StepDone stepDone) {
      ObligationValidator.validate(stepDone, context, caseFile, result);
    } else if (event instanceof NoticeSent noticeSent) {
      NoticeValidator.validate(noticeSent, context, caseFile, result);
    } else if (event instanceof DecisionScheduled sittingPlanned) {
      SchedulingValidator.validate(sittingPlanned, context, result);
    } else if (event instanceof ProgressEvent.PackSent) {
      if (!context.authority().isBusinessUnit(context.proposal().by().person())) {
        result.addViolation(Reason.integrity("pack", "Only the business unit can send a pack."));
      }
    } else if (event instanceof StepDatePlanned dayPlanned) {
      SchedulingValidator.validateDay(dayPlanned, context, result);
    } else if (event instanceof ProgressEvent.BookingEnded ended) {
      SchedulingValidator.validateCancellation(ended, context, caseFile, result);
    } else if (event instanceof DeadlineExtended extended) {
      ExtensionValidator.validate(extended, context, caseFile, result);
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }
}
