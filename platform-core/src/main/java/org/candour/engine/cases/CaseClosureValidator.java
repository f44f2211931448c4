package org.candour.engine.cases;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseVoided;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates closing a case that was opened by mistake or passed on, and restricts what can be done
 * in it afterwards. The closure is reversed by withdrawing its entry.
 */
final class CaseClosureValidator {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";

  private CaseClosureValidator() {}

  /**
   * Returns true if no further validation is needed: the event closes the case, or is refused
   * because the case is already closed.
   */
  static boolean validateIfHandled(
      JournalEvent event, CaseContext context, ValidationResult result) {
    Optional<CaseClosure> closure = context.assessment().closure();
    if (closure.isPresent()
        && !isStillAllowed(event)
        && (closure.get().isMistake() || !staysLocal(event))) {
      result.addViolation(closure.get().reason());
      return true;
    }
    if (event instanceof ReviewEvent.CasePassedOn passedOn) {
      passOn(passedOn, context, result);
      return true;
    }
    if (event instanceof ReviewEvent.ReferralTakenOn) {
      if (!context.isBusinessUnit()) {
        result.addViolation(JoiningRules.ONLY_THE_UNIT_ADDS);
      }
      result.addViolation(
          JoiningRules.obstacle(
              context.assessment(),
              new CaseReferrals(
                  context.caseFile().journal(), context.caseFile().frameworks().versions())));
      return true;
    }
    if (event instanceof CaseVoided caseSetAside) {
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

  /** Whether the event is work that this partnership must finish whoever leads the review. */
  private static boolean staysLocal(JournalEvent event) {
    return event instanceof ActionPlanEvent
        || event instanceof ProposalEvent
        || event instanceof LearningEvent
        || event instanceof CommissionEvent
        || event instanceof ContactEvent
        || event instanceof ProceedingsEvent
        || event instanceof NoteEvent
        || event instanceof LogEvent
        || event instanceof FileEvent
        || event instanceof CaseLinkEvent
        || event instanceof DisclosureEvent
        || event instanceof ProtectionEvent
        || event instanceof ScrutinyEvent.DecisionChallenged
        || event instanceof ScrutinyAuditEvent;
  }

  private static void passOn(
      ReviewEvent.CasePassedOn passedOn, CaseContext context, ValidationResult result) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can pass a case to another area."));
    }
    if (context.assessment().matter().isPresent()) {
      result.addViolation(Reason.integrity("what", "Only a case can be passed to another area."));
    }
    if (context.reported()) {
      result.addViolation(
          Reason.integrity("basis", "Closing a case cannot be backdated.")
              .withRemedy("Enter the earlier date as the date of agreement."));
    }
    if (!hasText(passedOn.answers(), ReviewEvent.CasePassedOn.AREA)) {
      result.addViolation(Reason.input("area", "Enter the name of the other area."));
    }
    if (passedOn.agreed().isAfter(LondonTime.dayOf(context.proposal().now()))) {
      result.addViolation(
          Reason.input("agreed", "The date of agreement must be today or in the past."));
    }
    result.addViolation(
        context.assessment().reviews().stream()
            .map(review -> review.opened().day())
            .min(Comparator.naturalOrder())
            .filter(passedOn.agreed()::isBefore)
            .map(
                day ->
                    Reason.input(
                        "agreed",
                        "The date of agreement must not be before the referral on "
                            + LondonTime.format(day)
                            + ".")));
    requireReasonIfDecided(
        context.assessment().reviews(),
        "Tell them, and the other area, before you close the case.",
        result);
  }

  private static void setAside(
      CaseVoided caseSetAside, CaseContext context, ValidationResult result) {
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
    if (!hasText(caseSetAside.answers(), REASON)) {
      result.addViolation(Reason.input(REASON, "Enter how the case was opened by mistake."));
    }
    if (caseSetAside.instead().equals(context.assessment().reference())) {
      result.addViolation(
          Reason.integrity(INSTEAD, "That is the reference of this case.")
              .withRemedy("Enter the reference of the other case, or leave it blank."));
    }
    requireReasonIfDecided(
        context.assessment().reviews(),
        "If the decision belongs to another case, record it there first.",
        result);
  }

  static void requireReasonIfDecided(
      List<ReviewStatus> reviews, String remedy, ValidationResult result) {
    reviews.stream()
        .flatMap(review -> review.steps().stream())
        .filter(step -> step.step() instanceof Step.Decision)
        .filter(step -> step.state() == StepStatus.State.MET)
        .forEach(step -> result.addViolation(decided(step).withRemedy(remedy)));
  }

  static boolean hasText(Map<String, Value> answers, String key) {
    return answers.get(key) instanceof Value.Text text && !text.text().isBlank();
  }

  /** Requires a reason if a decision was taken, because others may have relied on it. */
  private static Reason decided(StepStatus step) {
    Rule rule = step.step().rule();
    Rule asked =
        new Rule(
            rule.id(), rule.text(), Enforcement.REFUSE_UNLESS_REASON, rule.cites(), rule.assumed());
    Optional<String> outcomeSuffix = step.asMade().outcomeLabel().map(": "::concat);
    return Reason.of(
        asked,
        "“"
            + step.step().name()
            + "” was decided in this case on "
            + step.met().map(EventTime::displayText).orElse("an earlier date")
            + outcomeSuffix.orElse("")
            + ". Other people may be relying on that decision.");
  }
}
