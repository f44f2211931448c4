package org.candour.engine.cases;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent.CaseSetAside;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates closing a case that was opened by mistake, and restricts what can be done in it
 * afterwards. The closure is reversed by withdrawing its entry.
 */
final class MistakenCaseValidator {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";

  private MistakenCaseValidator() {}

  /**
   * Returns true if no further validation is needed: the event closes the case as a mistake, or is
   * refused because the case is already closed that way.
   */
  static boolean validateIfHandled(
      JournalEvent event, CaseContext context, ValidationResult result) {
    if (context.assessment().mistake().isPresent() && !isStillAllowed(event)) {
      result.addViolation(context.assessment().mistake().get().reason());
      return true;
    }
    if (event instanceof CaseSetAside caseSetAside) {
      setAside(caseSetAside, context, result);
      return true;
    }
    return false;
  }

  /**
   * Corrections, erasure, retention, unlinking, access changes and scrutiny always remain possible.
   */
  static boolean isStillAllowed(JournalEvent event) {
    return event instanceof Corrected
        || event instanceof ValuesErased
        || event instanceof RetentionEvent
        || event instanceof PublicationEvent.ReleaseWithdrawn
        || event instanceof PublicationEvent.ReleaseKept
        || event instanceof AttendanceCorrected
        || event instanceof ScrutinyNoted
        || event instanceof ChallengeAnswered
        || event instanceof CaseLinkEvent.CaseUnlinked
        || event instanceof AccessEvent;
  }

  private static void setAside(
      CaseSetAside caseSetAside, CaseContext context, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can close a case that was opened by mistake.")
              .withRemedy(
                  "Tell the business unit, and give the correct case reference if there is one."));
    }
    if (context.reported()) {
      result.addViolation(
          Reason.integrity(
              "basis", "Closing a case that was opened by mistake cannot be backdated."));
    }
    if (!hasReason(caseSetAside.answers())) {
      result.addViolation(Reason.input(REASON, "Enter how the case was opened by mistake."));
    }
    if (caseSetAside.instead().equals(context.assessment().reference())) {
      result.addViolation(
          Reason.integrity(INSTEAD, "That is the reference of this case.")
              .withRemedy("Enter the reference of the other case, or leave it blank."));
    }
    context.assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision)
        .filter(step -> step.state() == StepStatus.State.MET)
        .forEach(step -> result.addViolation(decided(step)));
  }

  private static boolean hasReason(Map<String, Value> answers) {
    return answers.get(REASON) instanceof Value.Text text && !text.text().isBlank();
  }

  /** Requires a reason if a decision was taken, because others may have relied on it. */
  private static Reason decided(StepStatus step) {
    Rule rule = step.step().rule();
    Rule asked =
        new Rule(
            rule.id(), rule.text(), Enforcement.REFUSE_UNLESS_REASON, rule.cites(), rule.assumed());
    Optional<String> outcomeSuffix = step.outcomeLabel().map(": "::concat);
    return Reason.of(
            asked,
            "“"
                + step.step().name()
                + "” was decided in this case on "
                + step.met().map(EventTime::displayText).orElse("an earlier date")
                + outcomeSuffix.orElse("")
                + ". Other people may be relying on that decision.")
        .withRemedy("If the decision belongs to another case, record it there first.");
  }
}
