package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.decisions.SittingReadiness;
import org.candour.engine.documents.Gaps;
import org.candour.engine.validation.ValidationResult;

/**
 * Checks that a meeting was {@linkplain SittingReadiness ready} for the decision that it takes, and
 * that a member who responds without one has made the same declarations.
 */
final class SittingValidator {
  private SittingValidator() {}

  static void validate(
      JournalEvent event, CaseContext context, Readership readership, ValidationResult result) {
    if (event instanceof DecisionEvent.Agreed agreed
        && context.responses(agreed).isPresent()
        && readership.mustDeclare(
            context.caseFile(), context.assessment(), context.proposal().by().person())) {
      result.addViolation(
          Reason.authority("Make your declarations for this case before you respond."));
    }
    Optional<Sitting> sitting =
        event.basedOnSitting().filter(at -> ReviewJournalIndex.outcomeOf(event).isPresent());
    if (sitting.isEmpty()) {
      return;
    }
    SittingReadiness readiness = new SittingReadiness(sitting.get());
    readiness
        .missingDeclarations(
            person -> readership.mustDeclare(context.caseFile(), context.assessment(), person),
            Attendee::shownAs)
        .ifPresent(reason -> result.addStrictRequirement(reason, Gaps.WITHOUT_DECLARATIONS));
    Optional.ofNullable(context.framework().bodies().get(sitting.get().body()))
        .filter(constitution -> !result.forbids("chair"))
        .flatMap(readiness::missingChair)
        .ifPresent(reason -> result.addStrictRequirement(reason, Gaps.WITHOUT_CHAIR));
  }
}
