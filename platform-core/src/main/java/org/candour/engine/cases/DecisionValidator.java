package org.candour.engine.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.EscalationPosition;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.decisions.BodyDecisionValidator;
import org.candour.engine.decisions.ChairRules;
import org.candour.engine.participants.MemberResponses;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a decision: who takes it, whether they are quorate and in agreement, and the answers
 * that must accompany it.
 */
final class DecisionValidator {
  private DecisionValidator() {}

  static void validate(
      DecisionMade decisionMade, CaseContext context, CaseFile caseFile, ValidationResult result) {
    context
        .review(decisionMade.review(), result)
        .flatMap(r -> context.step(r, decisionMade.step(), Step.Decision.class, result))
        .ifPresent(status -> validate(decisionMade, status, context, caseFile, result));
  }

  private static void validate(
      DecisionMade decisionMade,
      StepStatus status,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    Step step = status.step();
    checkPreconditions(decisionMade, status, context, caseFile, result);
    Optional<MemberResponses> responses = context.responses(decisionMade);
    if (responses.isPresent()) {
      MemberConsensusValidator.validateOutcome(
          responses.get(), step, decisionMade.option(), context, result);
    } else if (step.owner() instanceof Owner.OfBody body) {
      atMeeting(decisionMade.sitting(), step, body, Optional.empty(), context, result);
    } else {
      result.addViolation(context.checkAuthority(step.owner(), step.rule(), step.name()));
    }
    recordTestResults(decisionMade.review(), context, result);
  }

  /** Names the members whose responses make a decision, since their seats may change later. */
  static JournalEvent withMembers(JournalEvent event, CaseContext context) {
    if (!(event instanceof DecisionMade decision)
        || (context.reported() && context.isBusinessUnit())) {
      return event;
    }
    return context
        .responses(decision)
        .map(
            responses ->
                decision.withMembers(
                    responses.seating().of(responses.inFavourOf(decision.option()))))
        .orElse(decision);
  }

  /** Checks that this decision can be made now, regardless of who makes it. */
  static void checkPreconditions(
      DecisionMade decisionMade,
      StepStatus status,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    Step.Decision step = (Step.Decision) status.step();
    requireOpen(step, status, context, result);
    context.checkTiming(status, result);
    context.checkNotBlocked(decisionMade.review(), status, decisionMade.option(), result);
    validateOption(decisionMade.review(), decisionMade.option(), step, context, result);
    new StepItemsValidator(context, caseFile, result)
        .validate(decisionMade.review(), step, decisionMade.option());
    ReferralValidator.AnswerSetValidator.validateDecision(
        step,
        decisionMade.option(),
        SkippedWorkValidator.validate(
            decisionMade, DissentValidator.validate(decisionMade, result), context, result),
        context,
        result);
    decisionMade
        .adopts()
        .ifPresent(
            sequence ->
                validateAdoption(sequence, decisionMade, decisionMade.option(), caseFile, result));
    if (step.withoutMeeting() && decisionMade.sitting().isEmpty()) {
      result.addViolation(
          BodyDecisionValidator.businessNotKnown(step, step.rule(), context.assessment().facts()));
    }
  }

  /** Stores the result of each of the review's criteria tests with the decision. */
  static void recordTestResults(String review, CaseContext context, ValidationResult result) {
    context
        .assessment()
        .review(review)
        .ifPresent(r -> r.tests().forEach(t -> result.recordFinding(t.test().rule(), t.finding())));
  }

  /** Checks that the body may act at this meeting and that the caller may record it. */
  static void atMeeting(
      Optional<Sitting> at,
      Step step,
      Owner.OfBody body,
      Optional<EscalationPosition> level,
      CaseContext context,
      ValidationResult result) {
    new BodyDecisionValidator(
            context.framework(),
            context.assessment().facts(),
            context.happened().day(),
            step,
            body,
            level,
            result)
        .validate(at);
    at.ifPresent(sitting -> requirePermissionToRecord(sitting, body, context, result));
  }

  /**
   * A body's act at a meeting is recorded by the business unit or by a member who was seated there.
   */
  static void requirePermissionToRecord(
      Sitting sitting, Owner.OfBody body, CaseContext context, ValidationResult result) {
    boolean present =
        sitting.present().stream()
            .anyMatch(a -> a.as().seated() && a.person().equals(context.proposal().by().person()));
    if (!present && !context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority(
                  "A decision of "
                      + body.name()
                      + " can only be recorded by the business unit or a member who attended.")
              .withRemedy("Ask the business unit to record it."));
    } else if (!context.isBusinessUnit() && !chairs(sitting, body, context)) {
      result.waits(
          "Recorded by a member. It takes effect when the meeting’s chair or the business"
              + " unit confirms it.");
    }
  }

  /** Returns whether the caller chaired the meeting in accordance with the framework. */
  private static boolean chairs(Sitting sitting, Owner.OfBody body, CaseContext context) {
    PersonId person = context.proposal().by().person();
    return sitting.chair().equals(Optional.of(person))
        && Optional.ofNullable(context.framework().bodies().get(body.body()))
            .map(
                constitution ->
                    ChairRules.of(
                        constitution,
                        sitting,
                        context.assessment().facts(),
                        context.happened().day(),
                        context.framework().register()))
            .filter(rules -> rules.isSet() && rules.eligibleChairs(sitting).contains(person))
            .isPresent();
  }

  /**
   * Checks that the decision is open. It can be retaken only if an endorser sent it back or a
   * correction showed it to be invalid. A decision settled by escalation then returns to that
   * level.
   */
  static void requireOpen(
      Step.Decision step, StepStatus status, CaseContext context, ValidationResult result) {
    if (status.state() == State.MET && !context.needsReconsidering(status)) {
      result.addViolation(alreadyDecided(status));
    } else if (status.state() != State.WITH_LADDER && status.escalationPosition().isPresent()) {
      String ownerName = escalationOwnerName(status, context);
      result.addViolation(
          escalatedReason(
              step,
              context,
              "The disagreement on “" + step.name() + "” was settled by " + ownerName + ".",
              "Ask " + ownerName + " to reconsider it."));
    }
    if (status.state() == State.WITH_LADDER) {
      String ownerName = escalationOwnerName(status, context);
      result.addViolation(
          escalatedReason(
              step,
              context,
              "There was no agreement on “"
                  + step.name()
                  + "”, so it has been escalated to "
                  + ownerName
                  + ".",
              "Record how " + ownerName + " settled it."));
    }
  }

  static Reason alreadyDecided(StepStatus status) {
    return Reason.integrity(
            "step",
            "“"
                + status.step().name()
                + "” has already been decided: "
                + status.asMade().outcomeLabel().orElse("")
                + ".")
        .withRemedy("If the record is wrong, correct that entry.");
  }

  private static String escalationOwnerName(StepStatus status, CaseContext context) {
    return status
        .takenBy(context.assessment().facts())
        .map(Owner::name)
        .orElse("the decision makers named in the policy");
  }

  private static Reason escalatedReason(
      Step.Decision step, CaseContext context, String message, String remedy) {
    Optional<EscalationPath> path =
        step.escalationPath().map(context.framework().escalationPaths()::get);
    return Reason.of(path.map(EscalationPath::rule).orElse(step.rule()), "step", message)
        .withRemedy(remedy);
  }

  static void validateOption(
      String review,
      String option,
      Step.Decision step,
      CaseContext context,
      ValidationResult result) {
    Optional<DecisionOption> choice = step.option(option);
    if (choice.isEmpty()) {
      List<String> labels = step.options().stream().map(DecisionOption::label).toList();
      result.addViolation(
          Reason.input(
                  "option",
                  "“"
                      + step.name()
                      + "” does not have that option. Select one of: "
                      + String.join(", ", labels)
                      + ".")
              .withRule(step.rule()));
    } else {
      Assessment assessment = context.assessment();
      DecisionOptions options =
          new DecisionOptions(assessment.facts(), assessment.review(review).orElseThrow().type());
      options
          .refusal(step, choice.get())
          .ifPresentOrElse(
              reason ->
                  result.addViolation(
                      reason,
                      DecisionOptions.needsReason(step, choice.get())
                          ? options.flag(step, choice.get())
                          : reason.message()),
              () ->
                  options
                      .warning(step, choice.get())
                      .ifPresent(
                          reason -> result.addViolation(reason, options.flag(step, choice.get()))));
    }
  }

  /** Only a report without effect can be adopted, and only for the same step and option. */
  static void validateAdoption(
      long sequence,
      JournalEvent event,
      String option,
      CaseFile caseFile,
      ValidationResult result) {
    boolean fits =
        caseFile.journal().stream()
            .filter(e -> e.sequence() == sequence && !e.effective())
            .map(JournalEntry::event)
            .anyMatch(
                w ->
                    w.getClass() == event.getClass()
                        && ReviewStepKey.from(w).equals(ReviewStepKey.from(event))
                        && ReviewJournalIndex.outcomeOf(w).equals(Optional.of(option)));
    if (!fits) {
      result.addViolation(
          Reason.integrity(
                  "adopts", "That entry is not an earlier, invalid report of the same decision.")
              .withRemedy("Select the report to adopt, or record a new decision."));
    }
  }
}
