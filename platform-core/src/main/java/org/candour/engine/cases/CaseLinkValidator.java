package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.ValidationResult;

/** Validates one case's side of a link. The other side is validated against its own journal. */
final class CaseLinkValidator {
  private static final String REFERENCE = "reference";

  private CaseLinkValidator() {}

  static void validate(
      CaseLinkEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(CaseLinks.BUSINESS_UNIT_ONLY);
      return;
    }
    if (context.reported()) {
      result.addViolation(Reason.integrity("basis", "A link cannot be backdated."));
    }
    boolean linked = CaseLinks.in(caseFile.journal()).containsKey(event.reference());
    if (context.assessment().matter().isPresent()) {
      result.addViolation(
          Reason.integrity(REFERENCE, "Only cases can be linked, not other business."));
    } else if (context.assessment().reference().equals(Optional.of(event.reference()))) {
      result.addViolation(
          Reason.integrity(REFERENCE, "That is the reference of this case.")
              .withRemedy("Enter the reference of the other case."));
    } else if (linked && event instanceof CaseLinkEvent.CaseLinked) {
      result.addViolation(
          Reason.integrity(REFERENCE, "These cases are already linked.")
              .withRemedy("To change the reason, unlink them first."));
    } else if (!linked && event instanceof CaseLinkEvent.CaseUnlinked) {
      result.addViolation(Reason.integrity(REFERENCE, "These cases are not linked."));
    }
  }
}
