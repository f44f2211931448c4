package org.candour.engine.cases;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementEscalated;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DayPlanned;
import org.candour.domain.journal.ProgressEvent.Extended;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.SittingCalledOff;
import org.candour.domain.journal.ProgressEvent.SittingPlanned;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.FactsRecorded;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyEvent.ChallengeAnswered;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.casemigration.CaseMigrationValidator;
import org.candour.engine.files.AttachmentValidator;
import org.candour.engine.participants.AgencyRequestValidator;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.ErasureValidator;
import org.candour.engine.validation.SeparationOfDuties;
import org.candour.engine.validation.ValidationResult;

/**
 * Dispatches each case event to its validator. Uses {@code instanceof} chains because Java 17
 * cannot switch over a sealed type.
 */
public final class CaseEventValidator {
  private CaseEventValidator() {}

  static void validate(
      JournalEvent event, CaseContext context, CaseFile caseFile, ValidationResult judgement) {
    if (MistakenCaseValidator.validateIfHandled(event, context, judgement)) {
      return;
    }
    Optional<Reason> erased =
        caseFile.journal().stream()
            .filter(entry -> entry.what() instanceof RetentionEnded)
            .findFirst()
            .map(RetentionValidator::erased);
    if (erased.isPresent()
        && (event instanceof Corrected || !MistakenCaseValidator.isStillAllowed(event))) {
      judgement.addViolation(erased);
      return;
    }
    if (event instanceof StepDone
        || event instanceof DecisionMade
        || event instanceof EndorsementGiven
        || event instanceof NoticeSent) {
      ReviewStepKey.from(event)
          .ifPresent(of -> checkSeparationOfDuties(of, context, caseFile, judgement));
    }
    if (event instanceof FactsRecorded factsRecorded) {
      validateFacts(factsRecorded.answers(), context, judgement);
    } else if (event instanceof ReviewOpened reviewOpened) {
      ReferralValidator.validate(reviewOpened, context, judgement);
    } else if (event instanceof AgenciesNamed agenciesNamed) {
      validateAgenciesNamed(agenciesNamed, context, judgement);
    } else if (event instanceof AgenciesAsked agenciesAsked) {
      validateAgenciesAsked(agenciesAsked, context, judgement);
    } else if (event instanceof StepDone stepDone) {
      ObligationValidator.validate(stepDone, context, caseFile, judgement);
    } else if (event instanceof NoticeSent noticeSent) {
      NoticeValidator.validate(noticeSent, context, caseFile, judgement);
    } else if (event instanceof SittingPlanned sittingPlanned) {
      SchedulingValidator.validate(sittingPlanned, context, judgement);
    } else if (event instanceof DayPlanned dayPlanned) {
      SchedulingValidator.validateDay(dayPlanned, context, judgement);
    } else if (event instanceof SittingCalledOff sittingCalledOff) {
      SchedulingValidator.validateCancellation(sittingCalledOff, context, caseFile, judgement);
    } else if (event instanceof DecisionMade decisionMade) {
      DecisionValidator.validate(decisionMade, context, caseFile, judgement);
    } else if (event instanceof EndorsementGiven endorsementGiven) {
      EndorsementValidator.validate(endorsementGiven, context, caseFile, judgement);
    } else {
      validateOtherEvents(event, context, caseFile, judgement);
    }
  }

  /**
   * Enforces separation of duties: a step may require a different person from the one who took
   * another step or made the referral.
   */
  private static void checkSeparationOfDuties(
      ReviewStepKey of, CaseContext context, CaseFile caseFile, ValidationResult judgement) {
    Optional<ReviewStatus> review = context.assessment().review(of.review());
    Optional<StepStatus> taken = review.flatMap(reviewStatus -> reviewStatus.step(of.step()));
    if (taken.isEmpty()) {
      return;
    }
    SeparationOfDuties separation =
        new SeparationOfDuties(taken.get().step(), context.authority(), context.proposal());
    for (StepGuard.Separation apart : taken.get().step().guard().apart()) {
      Optional<StepStatus> earlier = apart.step().flatMap(id -> review.get().step(id));
      String earlierActor =
          earlier
              .map(step -> "whoever did “" + step.step().name() + "”")
              .orElse("whoever referred");
      Optional<Long> place =
          apart.step().isPresent()
              ? earlier.flatMap(StepStatus::place)
              : caseFile.journal().stream()
                  .filter(
                      entry ->
                          entry.effective()
                              && entry.what() instanceof ReviewOpened reviewOpened
                              && reviewOpened.review().equals(of.review()))
                  .map(JournalEntry::place)
                  .findFirst();
      place
          .flatMap(sequenceNumber -> SeparationOfDuties.entryAt(sequenceNumber, caseFile.journal()))
          .ifPresent(entry -> separation.validate(apart, entry, earlierActor, judgement));
    }
  }

  private static void validateOtherEvents(
      JournalEvent event, CaseContext context, CaseFile caseFile, ValidationResult judgement) {
    if (event instanceof Extended extended) {
      ExtensionValidator.validate(extended, context, caseFile, judgement);
    } else if (event instanceof DisagreementRaised disagreementRaised) {
      DisagreementValidator.raised(disagreementRaised, context, judgement);
    } else if (event instanceof DisagreementEscalated disagreementEscalated) {
      DisagreementValidator.escalated(disagreementEscalated, context, judgement);
    } else if (event instanceof DisagreementSettled disagreementSettled) {
      DisagreementValidator.settled(disagreementSettled, context, caseFile, judgement);
    } else if (event instanceof Corrected corrected) {
      CorrectionValidator.validate(corrected, context, caseFile, judgement);
    } else if (event instanceof ValuesErased valuesErased) {
      ErasureValidator.validate(
          valuesErased,
          context.isBusinessUnit(),
          context.proposal().basis(),
          caseFile.journal(),
          judgement);
      if (context.isBusinessUnit()) {
        ScrutinyValidator.validateErasure(valuesErased, caseFile, judgement);
        judgement.addViolation(RetentionValidator.heldInCase(caseFile.journal()));
      }
    } else if (event instanceof RetentionEvent retentionEvent) {
      new RetentionValidator(context.authority(), context.proposal(), judgement)
          .validate(retentionEvent, caseFile.journal(), context.assessment());
    } else if (event instanceof AttendanceCorrected attendanceCorrected) {
      validateAttendanceCorrection(attendanceCorrected, context, caseFile, judgement);
    } else if (event instanceof Agreed agreed) {
      AgreementValidator.validate(agreed, context, caseFile, judgement);
    } else if (event instanceof RecordAnswered recordAnswered) {
      new MeetingRecordResponseValidator(recordAnswered, context, caseFile, judgement).validate();
    } else if (event instanceof ScrutinyNoted scrutinyNoted) {
      ScrutinyValidator.validateNote(scrutinyNoted, context, judgement);
    } else if (event instanceof ChallengeAnswered challengeAnswered) {
      ScrutinyValidator.validateAnswer(challengeAnswered, context, caseFile, judgement);
    } else if (event instanceof FileAttached fileAttached) {
      new AttachmentValidator(context.authority(), context.proposal().by().person(), judgement)
          .validate(
              fileAttached,
              context.assessment(),
              context.framework(),
              caseFile.journal(),
              context::outsiderRefusal);
    } else if (event instanceof CaseOpened) {
      validateOpening(context, judgement);
    } else if (event instanceof GoesByVersion version) {
      CaseMigrationValidator.validate(
          version,
          caseFile,
          context.assessment(),
          context.framework(),
          context.isBusinessUnit(),
          context.proposal().basis(),
          judgement);
    } else if (ActionValidator.handles(event)) {
      new ActionValidator(
              context.authority(),
              context.framework(),
              context.assessment(),
              caseFile,
              context.proposal(),
              judgement)
          .validate(event);
    } else if (!new CaseAccessValidator(context, caseFile, judgement).validateIfHandled(event)) {
      judgement.addViolation(
          Reason.integrity("what", "That is written in the journal of a body, not of a case."));
    }
  }

  private static void validateOpening(CaseContext context, ValidationResult judgement) {
    if (context.assessment().reference().isPresent()) {
      judgement.addViolation(Reason.integrity("what", "This case has been opened already."));
    }
    judgement.addViolation(context.outsiderRefusal());
  }

  /**
   * This event accompanies a correction in the body's journal, which is where permission is
   * checked.
   */
  private static void validateAttendanceCorrection(
      AttendanceCorrected attendanceCorrected,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult judgement) {
    boolean rests =
        caseFile.journal().stream()
            .flatMap(e -> e.what().basedOnSitting().stream())
            .anyMatch(
                s ->
                    s.isOf(
                        attendanceCorrected.body(),
                        attendanceCorrected.meeting(),
                        attendanceCorrected.item()));
    if (!rests) {
      judgement.addViolation(
          Reason.integrity("item", "Nothing in this case rests on that item of that meeting."));
    }
    judgement.addViolation(context.outsiderRefusal());
  }

  /** Any user with a role may record facts. Unknown facts are refused by name. */
  static void validateFacts(
      Map<String, Value> answers, CaseContext context, ValidationResult judgement) {
    judgement.addViolation(context.outsiderRefusal());
    Map<String, Field> known = context.framework().facts();
    answers.forEach(
        (id, value) -> {
          Field field = known.get(id);
          if (field == null) {
            judgement.addViolation(unknown(id, id, known.keySet(), "fact"));
          } else {
            judgement.addViolation(field.validate(value));
          }
        });
    checkNotInFuture(answers, context, judgement);
  }

  /** Refuses future dates in facts, unless the framework allows them. */
  static void checkNotInFuture(
      Map<String, Value> facts, CaseContext context, ValidationResult judgement) {
    facts.forEach(
        (id, value) ->
            Optional.ofNullable(context.framework().facts().get(id))
                .flatMap(field -> field.validateNotInFuture(value, context.proposal().now()))
                .ifPresent(judgement::addViolation));
  }

  /**
   * Builds the refusal for an id that the framework does not define, suggesting the closest match.
   */
  public static Reason unknown(String id, String field, Set<String> known, String what) {
    String nearest = SpellingSuggester.didYouMean(id, known).map(" "::concat).orElse("");
    return Reason.input(field, "This framework has no " + what + " called “" + id + "”." + nearest);
  }

  private static void validateAgenciesAsked(
      AgenciesAsked agenciesAsked, CaseContext context, ValidationResult judgement) {
    context
        .review(agenciesAsked.review(), judgement)
        .flatMap(
            review -> context.step(review, agenciesAsked.step(), Step.Obligation.class, judgement))
        .ifPresent(
            standing ->
                new AgencyRequestValidator(
                        context.authority(),
                        context.framework(),
                        context.assessment().facts(),
                        context.proposal(),
                        judgement)
                    .validate(agenciesAsked, standing));
  }

  private static void validateAgenciesNamed(
      AgenciesNamed agenciesNamed, CaseContext context, ValidationResult judgement) {
    if (agenciesNamed.review().equals(ReviewType.OF_CASE)) {
      judgement.addViolation(
          Reason.input("review", "Agencies are asked in a review. Say which one it is."));
    } else {
      context
          .review(agenciesNamed.review(), judgement)
          .flatMap(ReviewStatus::closed)
          .ifPresent(closed -> judgement.addViolation(closed.reason("Naming agencies")));
    }
    if (!context.isBusinessUnit()) {
      judgement.addViolation(
          Reason.authority("The business unit names the agencies that are asked.")
              .withRemedy("Ask the business unit to add the agency."));
    }
    if (agenciesNamed.agencies().isEmpty()) {
      judgement.addViolation(Reason.input("agencies", "Name at least one agency."));
    }
    Set<String> known = context.framework().agencies().keySet();
    agenciesNamed.agencies().stream()
        .filter(a -> !known.contains(a))
        .forEach(a -> judgement.addViolation(unknown(a, "agencies", known, "agency")));
  }
}
