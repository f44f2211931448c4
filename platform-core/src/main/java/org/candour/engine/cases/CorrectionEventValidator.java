package org.candour.engine.cases;

import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.ValidationResult;

/** Validates corrections and responses to a meeting's record. */
final class CorrectionEventValidator {
  private CorrectionEventValidator() {}

  static void validate(
      CorrectionEvent event,
      CaseContext context,
      CaseFile caseFile,
      Readership readership,
      ValidationResult result) {
    if (event instanceof Corrected corrected) {
      CorrectionValidator.validate(corrected, context, caseFile, readership, result);
    } else if (event instanceof MeetingRecordAnswered recordAnswered) {
      new MeetingRecordResponseValidator(recordAnswered, context, caseFile, result).validate();
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }
}
