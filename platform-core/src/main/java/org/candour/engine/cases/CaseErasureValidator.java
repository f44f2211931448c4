package org.candour.engine.cases;

import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.retention.HoldRefusals;
import org.candour.engine.validation.ErasureValidator;
import org.candour.engine.validation.ValidationResult;

/** Validates an erasure in a case, where a hold or an open challenge can also block it. */
final class CaseErasureValidator {
  private CaseErasureValidator() {}

  static void validate(
      ValuesErased valuesErased, CaseContext context, CaseFile caseFile, ValidationResult result) {
    ErasureValidator.validate(
        valuesErased,
        context.isBusinessUnit(),
        context.proposal().basis(),
        caseFile.journal(),
        result);
    if (context.isBusinessUnit()) {
      ScrutinyValidator.validateErasure(valuesErased, context, result);
      result.addViolation(HoldRefusals.inCase(caseFile.journal()));
    }
  }
}
