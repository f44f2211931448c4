package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.protections.CaseProtection;
import org.candour.engine.protections.CaseProtections;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.WithheldPhrase;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates a decision about a protection. It can be made in a case that has been closed. */
final class ProtectionValidator {
  private ProtectionValidator() {}

  /**
   * Returns true if the event is a decision, or one of those that carry it out. The latter need no
   * check of their own, so that a removed relative's mark can be lifted too.
   */
  static boolean validateIfHandled(
      JournalEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (event instanceof ProtectionReviewed reviewed) {
      validate(reviewed, context, caseFile, result);
      return true;
    }
    return context.proposal().events().get(0) instanceof ProtectionReviewed;
  }

  private static void validate(
      ProtectionReviewed event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can keep, lift or change a protection.")
              .withRemedy("Ask the business unit."));
      return;
    }
    if (context.reported()) {
      result.addViolation(Reason.integrity("basis", "This decision cannot be backdated."));
    }
    CaseProtections protections = CaseProtections.in(caseFile.journal());
    Optional<CaseProtection> protection = protections.find(event.protection());
    if (protection.isEmpty()) {
      boolean lifted = ProtectionHistory.of(caseFile.journal()).wasLifted(event.protection());
      result.addViolation(
          Reason.integrity(
                  "protection",
                  lifted
                      ? "This protection has already been lifted. Nothing more was changed."
                      : "This protection is not in force in this case. Nothing was changed.")
              .withRemedy("Check the protections that remain."));
    } else if (event.decision() != Decision.KEEP) {
      result.addViolation(
          NarrativeCheck.required(
              event.answers(), ProtectionReviewed.REASON, "Enter your reason."));
      if (event.decision() == Decision.ALLOW) {
        result.addViolation(
            refusalOf(
                    event.textOf(ProtectionReviewed.PHRASE),
                    protections.phrasesOf(protection.get()))
                .map(message -> Reason.input(ProtectionReviewed.PHRASE, message)));
      }
    }
  }

  private static Optional<String> refusalOf(String words, List<WithheldPhrase> phrases) {
    Optional<WithheldPhrase> phrase =
        phrases.stream().filter(each -> each.matches(words)).findFirst();
    if (phrase.isEmpty()) {
      return Optional.of("Select words that this protection withholds.");
    }
    if (phrase.get().allowed()) {
      return Optional.of("These words have already been allowed.");
    }
    return phrase.get().canAllow()
        ? Optional.empty()
        : Optional.of(
            "A house or postcode cannot be allowed. Lift the protection if it is not needed.");
  }
}
