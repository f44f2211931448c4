package org.candour.engine.cases;

import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ProgressEvent.NoticeSent;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates sending a notice by email. Anything that would prevent the step from being recorded
 * afterwards also prevents the email from being sent.
 */
final class NoticeValidator {
  private NoticeValidator() {}

  static void validate(
      NoticeSent noticeSent, CaseContext context, CaseFile caseFile, ValidationResult result) {
    ObligationValidator.validate(
        StepDone.byMail(noticeSent.review(), noticeSent.step(), 0),
        asReport(context),
        caseFile,
        result);
    context
        .assessment()
        .step(noticeSent.review(), noticeSent.step())
        .map(StepStatus::step)
        .filter(Step.Obligation.class::isInstance)
        .ifPresent(step -> requireRecipients(noticeSent, (Step.Obligation) step, result));
  }

  /** The step will be recorded as a report when the last email has been sent. */
  private static CaseContext asReport(CaseContext context) {
    Proposal proposal = context.proposal();
    return new CaseContext(
        context.caseFile(),
        context.assessment(),
        context.framework(),
        context.authority(),
        context.onlyLeadsContact(),
        new Proposal(
            proposal.events(),
            proposal.happened(),
            proposal.now(),
            proposal.by(),
            EntryBasis.REPORT,
            proposal.why()));
  }

  private static void requireRecipients(
      NoticeSent noticeSent, Step.Obligation step, ValidationResult result) {
    if (noticeSent.to().isEmpty()) {
      result.addViolation(
          Reason.integrity("step", "“" + step.name() + "” has no recipients who can be emailed.")
              .withRemedy("Notify them yourself, then record that you have done so."));
    }
  }
}
