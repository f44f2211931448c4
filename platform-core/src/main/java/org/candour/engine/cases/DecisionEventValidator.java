package org.candour.engine.cases;

import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.ValidationResult;

/** Validates decisions, endorsements and disagreements. */
final class DecisionEventValidator {
  private DecisionEventValidator() {}

  static void validate(
      DecisionEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    if (event instanceof DecisionMade decisionMade) {
      DecisionValidator.validate(decisionMade, context, caseFile, result);
    } else if (event instanceof EndorsementGiven endorsementGiven) {
      EndorsementValidator.validate(endorsementGiven, context, caseFile, result);
    } else if (event instanceof DisagreementRaised disagreementRaised) {
      DisagreementValidator.raised(disagreementRaised, context, result);
    } else if (event instanceof DisagreementEscalated disagreementEscalated) {
      DisagreementValidator.escalated(disagreementEscalated, context, result);
    } else if (event instanceof DisagreementSettled disagreementSettled) {
      DisagreementValidator.settled(disagreementSettled, context, caseFile, result);
    } else if (event instanceof AttendanceCorrected attendanceCorrected) {
      validateAttendanceCorrection(attendanceCorrected, context, caseFile, result);
    } else if (event instanceof MemberAgreed agreed) {
      AgreementValidator.validate(agreed, context, caseFile, result);
    } else {
      throw new IllegalArgumentException("No validation for " + event.getClass());
    }
  }

  /**
   * This event accompanies a correction in the body's journal, which is where permission is
   * checked.
   */
  private static void validateAttendanceCorrection(
      AttendanceCorrected attendanceCorrected,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    boolean recordedAtItem =
        caseFile.journal().stream()
            .flatMap(e -> e.event().basedOnSitting().stream())
            .anyMatch(
                s ->
                    s.isOf(
                        attendanceCorrected.body(),
                        attendanceCorrected.meeting(),
                        attendanceCorrected.item()));
    if (!recordedAtItem) {
      result.addViolation(
          Reason.integrity("item", "Nothing was recorded in this case at that agenda item."));
    }
    result.addViolation(context.outsiderRefusal());
  }
}
