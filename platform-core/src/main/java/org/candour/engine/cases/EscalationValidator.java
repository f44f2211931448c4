package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.decisions.BodyDecisionValidator;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates the escalation of a disagreement. It can go only to the next level, and is escalated by
 * its current owner or, once that level's time has expired, by those who raised it. A body
 * escalates at a meeting, never through a single member.
 */
record EscalationValidator(
    DisagreementEscalated escalated,
    StepStatus status,
    EscalationPosition at,
    CaseContext context,
    ValidationResult result) {

  void validate() {
    Facts facts = context.assessment().facts();
    Optional<Owner> owner = at.settles(facts);
    Optional<EscalationPath.ReachedLevel> next = at.next(facts);
    if (owner.isEmpty()) {
      result.addViolation(
          DisagreementValidator.levelOwnerUnknown(
              at.path(), at.from(), facts, "Who settles", status.step()));
    } else if (next.isEmpty()) {
      result.addViolation(finalLevelReason(owner.get()));
    } else {
      DisagreementValidator.checkNotBeforeEscalation(at, status.step(), context, result);
      checkTargetLevel(next.get(), escalated.level());
      checkEscalator(owner.get());
    }
  }

  private String name() {
    return status.step().name();
  }

  private Reason finalLevelReason(Owner owner) {
    return Reason.of(
            at.path().rule(),
            "rung",
            "“"
                + name()
                + "” is with "
                + owner.name()
                + ", the final stage of the escalation route.")
        .withRemedy("Record how " + owner.name() + " settled it.");
  }

  private void checkTargetLevel(EscalationPath.ReachedLevel next, int level) {
    if (next.owner().isEmpty()) {
      result.addViolation(
          DisagreementValidator.levelOwnerUnknown(
              at.path(),
              next.number(),
              context.assessment().facts(),
              "Who next settles",
              status.step()));
    } else if (level < next.number()) {
      result.addViolation(
          Reason.integrity("rung", "“" + name() + "” has already reached that stage.")
              .withRemedy("Check the case to see who it is with now."));
    } else if (level > next.number()) {
      String to = next.owner().get().name();
      result.addViolation(
          Reason.of(
                  at.path().rule(),
                  "rung",
                  "“" + name() + "” must go to " + to + " next. You cannot skip a stage.")
              .withRemedy("Escalate it to " + to + " first."));
    }
  }

  private void checkEscalator(Owner owner) {
    if (escalated.sitting().isEmpty()) {
      result.addViolation(checkAuthority(owner));
    } else if (owner instanceof Owner.OfBody body) {
      new BodyDecisionValidator(
              context.framework(),
              context.assessment().facts(),
              context.happened().day(),
              (Step.Decision) status.step(),
              body,
              Optional.of(at),
              result)
          .validateEscalation(escalated.sitting().get());
      DecisionValidator.requirePermissionToRecord(escalated.sitting().get(), body, context, result);
    } else {
      result.addViolation(DisagreementValidator.notAtMeeting(at.path(), status.step(), owner));
    }
  }

  /** The business unit may report an escalation that the current owner has already made. */
  private Optional<Reason> checkAuthority(Owner owner) {
    boolean body = owner instanceof Owner.OfBody;
    if (!body && (context.holds(owner) || (context.isBusinessUnit() && context.reported()))) {
      return Optional.empty();
    }
    if (context.isBusinessUnit() || context.holds(status.step().owner())) {
      return status.escalationDeadline().filter(this::stillHasTime).map(due -> tooSoon(due, owner));
    }
    return Optional.of(
        body && context.holds(owner) ? meetingRequired(owner) : notAuthorised(owner));
  }

  private Reason meetingRequired(Owner owner) {
    return Reason.authority(
            "“"
                + name()
                + "” is with "
                + owner.displayText()
                + ", which can only escalate it at a meeting.")
        .withRule(at.path().rule())
        .withRemedy(
            "Record on the agenda item at a meeting of "
                + owner.displayText()
                + " that there was no agreement.");
  }

  private Reason notAuthorised(Owner owner) {
    return Reason.authority(
            "“"
                + name()
                + "” can only be escalated by "
                + owner.displayText()
                + " or by those who disagree.")
        .withRule(at.path().rule())
        .withRemedy("Ask " + owner.displayText() + " to escalate it.");
  }

  private boolean stillHasTime(StepDeadline due) {
    return due.dueBefore().map(context.happened().start()::isBefore).orElse(false);
  }

  private Reason tooSoon(StepDeadline due, Owner owner) {
    return Reason.of(
            at.path().rule(),
            "rung",
            owner.name() + " still has time to settle “" + name() + "”. " + due.message())
        .withRemedy("Wait until then, or ask " + owner.name() + " to escalate it.");
  }
}
