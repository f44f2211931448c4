package org.candour.engine.cases;

import java.util.Set;
import org.candour.domain.form.DocumentRules;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewAgencies;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates proposing, declining and sending a draft to agencies, once the document is known. */
record FactCheckValidator(
    CaseContext context,
    CaseFile caseFile,
    FactChecks checks,
    DocumentRules rules,
    ValidationResult result) {
  void validate(CommentEvent event) {
    if (event instanceof CommentEvent.FactCheckProposed proposed) {
      validateSending(proposed.version(), proposed.agencies());
    } else if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can decide whether a draft is sent to agencies.")
              .withRemedy("Select the agencies, and ask the business unit to send it."));
    } else if (event instanceof CommentEvent.DraftSentToAgency sent) {
      validateSending(sent.version(), Set.of(sent.agency()));
    } else {
      validateDeclining(event);
    }
  }

  private void validateSending(int version, Set<String> agencies) {
    Set<String> involved =
        new ReviewAgencies(caseFile, context.assessment().knownAt(), checks.documents().review())
            .involved();
    if (!rules.checkedByAgencies()) {
      result.addViolation(
          Reason.input("agencies", "The policy does not allow this draft to be sent to agencies."));
    } else if (!involved.containsAll(agencies)) {
      result.addViolation(
          Reason.input(
                  "agencies",
                  "A draft can be sent only to agencies that are involved in this review.")
              .withRemedy("The business unit can add an agency on the Returns tab."));
    }
    checks
        .whyClosed(version)
        .ifPresent(why -> result.addViolation(Reason.integrity("version", why)));
  }

  private void validateDeclining(CommentEvent declined) {
    if (checks.proposed().isEmpty()) {
      result.addViolation(
          Reason.integrity("document", "No request to send this draft to agencies is waiting."));
    }
    result.addViolation(
        NarrativeCheck.required(
            declined.answers(),
            CommentEvent.FactCheckDeclined.REASON,
            "Enter why the draft will not be sent."));
  }
}
