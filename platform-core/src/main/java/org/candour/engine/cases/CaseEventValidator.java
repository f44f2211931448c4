package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LeadEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.actions.ActionValidator;
import org.candour.engine.actions.ProposalValidator;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.casemigration.CaseMigrationValidator;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a case event: first the checks common to all events, then those of the event's feature.
 * Uses an {@code instanceof} chain because Java 17 cannot switch over a sealed type.
 */
final class CaseEventValidator {
  private CaseEventValidator() {}

  static void validate(
      JournalEvent event,
      CaseContext context,
      CaseFile caseFile,
      Readership readership,
      ValidationResult result) {
    if (ProtectionValidator.validateIfHandled(event, context, caseFile, result)
        || CaseClosureValidator.validateIfHandled(event, context, result)) {
      return;
    }
    Optional<Reason> erased =
        caseFile.journal().stream()
            .filter(entry -> entry.event() instanceof RetentionEnded)
            .findFirst()
            .map(RetentionValidator::erased);
    if (erased.isPresent()
        && (event instanceof Corrected || !CaseClosureValidator.isStillAllowed(event))) {
      result.addViolation(erased);
      return;
    }
    StepGuardValidator.validate(event, context, caseFile, result);
    MatterValidator.validateClosing(event, context, result);
    AuditValidator.validateProgress(event, context, caseFile, result);
    (event instanceof FileAttached file ? file.of() : ReviewStepKey.from(event))
        .ifPresent(key -> CommissionValidator.checkOwnReview(key, context, caseFile, result));
    ReviewEventValidator.requireReaderOfFacts(event, context, readership, result);
    AnsweredDeadlineValidator.validate(event, context, result);
    result.addViolation(SeenSubjects.validate(event.answers(), caseFile.journal()));
    ChronologyValidator.validate(event, context, result);
    dispatch(event, context, caseFile, readership, result);
    new OpenChallengeValidator(context, result).validate(event);
    new PublicationValidator(context, caseFile, readership, result).validateEffectOf(event);
  }

  private static void dispatch(
      JournalEvent event,
      CaseContext context,
      CaseFile caseFile,
      Readership readership,
      ValidationResult result) {
    if (event instanceof ReviewEvent reviewEvent) {
      ReviewEventValidator.validate(reviewEvent, context, result);
    } else if (event instanceof AgencyEvent agencyEvent) {
      AgencyEventValidator.validate(agencyEvent, context, result);
    } else if (event instanceof ReturnEvent returnEvent) {
      new ReturnEventValidator(context, readership, result).validate(returnEvent);
    } else if (event instanceof QuestionEvent question) {
      new QuestionValidator(context, result).validate(question);
    } else if (event instanceof ProgressEvent progressEvent) {
      ProgressEventValidator.validate(progressEvent, context, caseFile, result);
    } else if (event instanceof DecisionEvent decisionEvent) {
      DecisionEventValidator.validate(decisionEvent, context, caseFile, result);
    } else if (event instanceof CorrectionEvent correctionEvent) {
      CorrectionEventValidator.validate(correctionEvent, context, caseFile, readership, result);
    } else if (event instanceof ScrutinyAuditEvent auditEvent) {
      ScrutinyAuditValidator.validate(auditEvent, context, result);
    } else if (event instanceof ScrutinyEvent scrutinyEvent) {
      ScrutinyValidator.validate(scrutinyEvent, context, caseFile, result);
    } else if (event instanceof CommissionEvent commissionEvent) {
      CommissionValidator.validate(commissionEvent, context, caseFile, result);
    } else if (event instanceof FamilyEvent familyEvent) {
      FamilyValidator.validate(familyEvent, context, caseFile, result);
    } else if (event instanceof ProceedingsEvent proceedings) {
      new ProceedingsValidator(context, result).validate(proceedings);
    } else if (event instanceof ContactEvent contactEvent) {
      ContactValidator.validate(contactEvent, context, caseFile, result);
    } else if (event instanceof PublicationEvent publicationEvent) {
      new PublicationValidator(context, caseFile, readership, result).validate(publicationEvent);
    } else if (event instanceof ReportEvent reportEvent) {
      ReportValidator.validate(reportEvent, context, caseFile, readership, result);
    } else if (event instanceof CommentEvent commentEvent) {
      new CommentValidator(context, caseFile, readership, result).validate(commentEvent);
    } else if (event instanceof LearningEvent learningEvent) {
      new LearningValidator(context, caseFile, readership, result).validate(learningEvent);
    } else if (event instanceof AuditEvent auditEvent) {
      AuditValidator.validate(auditEvent, context, caseFile, result);
    } else if (event instanceof CaseLinkEvent linkEvent) {
      CaseLinkValidator.validate(linkEvent, context, caseFile, result);
    } else if (event instanceof FurtherReferralEvent further) {
      ReferralValidator.validateFurther(further, context, result);
    } else if (event instanceof DelayEvent delayEvent) {
      new DelayValidator(context, result).validate(delayEvent);
    } else if (event instanceof NoteEvent noteEvent) {
      NoteValidator.validate(noteEvent, context, caseFile, readership, result);
    } else if (event instanceof LeadEvent.LeadOfficerSet set) {
      LeadValidator.validate(set, context, caseFile, result);
    } else if (event instanceof TargetEvent.TargetSet target) {
      TargetValidator.validate(target, context, result);
    } else if (event instanceof LogEvent logEvent) {
      new LogValidator(context, caseFile, result).validate(logEvent);
    } else if (event instanceof FileEvent.FilePackChoiceMade choice) {
      CaseAttachmentValidator.validate(choice, context, caseFile, result);
    } else if (event instanceof AccessEvent accessEvent) {
      new CaseAccessValidator(context, caseFile, result).validate(accessEvent);
    } else if (event instanceof ActionPlanEvent actionPlanEvent) {
      actionValidator(context, caseFile, result).validate(actionPlanEvent);
    } else if (event instanceof ProposalEvent proposalEvent) {
      new ProposalValidator(actionValidator(context, caseFile, result)).validate(proposalEvent);
    } else if (event instanceof ValuesErased valuesErased) {
      CaseErasureValidator.validate(valuesErased, context, caseFile, result);
    } else if (event instanceof RetentionEvent retentionEvent) {
      new RetentionValidator(context.authority(), context.proposal(), result)
          .validate(retentionEvent, caseFile.journal(), context.assessment());
    } else if (event instanceof FileAttached fileAttached) {
      CaseAttachmentValidator.validate(fileAttached, context, caseFile, result);
    } else if (event instanceof CaseMigrated version) {
      CaseMigrationValidator.validate(
          version,
          caseFile,
          context.assessment(),
          context.framework(),
          context.isBusinessUnit(),
          context.proposal().basis(),
          result);
    } else {
      result.addViolation(
          Reason.integrity(
              "what", "This must be recorded against a group or meeting, not a case."));
    }
  }

  private static ActionValidator actionValidator(
      CaseContext context, CaseFile caseFile, ValidationResult result) {
    return new ActionValidator(
        context.authority(),
        context.framework(),
        context.assessment(),
        caseFile,
        context.proposal(),
        context::owns,
        result);
  }
}
