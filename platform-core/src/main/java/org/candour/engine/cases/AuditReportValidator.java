package org.candour.engine.cases;

import java.util.Optional;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.audit.Audit;
import org.candour.engine.validation.NarrativeCheck;
import org.candour.engine.validation.ValidationResult;

/** Validates writing an audit's report, and fixing it when it is sent. */
record AuditReportValidator(
    AuditReportTemplate template, CaseContext context, ValidationResult result) {
  void validate(ReportEvent event) {
    Optional<ReviewStatus> review = context.review(event.review(), result);
    if (review.isEmpty()) {
      return;
    }
    if (context.reported()) {
      result.addViolation(
          Reason.integrity("basis", "Work on a report cannot be recorded for an earlier date."));
    }
    if (!context.holds(template.step().owner())
        && !Audit.isLead(
            context.proposal().by().person(),
            review.get().type(),
            context.framework(),
            context.authority())) {
      result.addViolation(
          Reason.authority("Only those who lead this audit can change its report.")
              .withRemedy("Send your comments to the business unit."));
    }
    if (review.get().step(template.step().id()).filter(StepStatus::isDone).isPresent()) {
      result.addViolation(
          Reason.integrity("review", "This report has been sent, so it cannot be changed.")
              .withRemedy("Ask for it to be sent back."));
    }
    if (event instanceof ReportEvent.ReportSectionSaved saved) {
      if (template.section(saved.section()).isEmpty()) {
        result.addViolation(Reason.input("section", "This report has no such section."));
      }
      result.addViolation(
          NarrativeCheck.optional(saved.answers(), ReportEvent.ReportSectionSaved.TEXT));
    } else if (!(event instanceof ReportEvent.ReportFiguresFrozen)) {
      result.addViolation(Reason.integrity("review", "This cannot be recorded for this report."));
    }
  }
}
