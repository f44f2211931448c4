package org.candour.config.lint;

import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;

/** Reports an audit that agencies could not answer, and urgent concerns outside an audit. */
final class AuditCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    for (ReviewType type : framework.pathways()) {
      type.audit().ifPresent(audit -> checkAudit(type, audit, found.in("reviews." + type.id())));
      for (Step step : type.steps()) {
        if (type.audit().isEmpty() && step.items().isFor(StepItems.ForEach.URGENT_CONCERN)) {
          found
              .in(type, step)
              .add(Kind.NOT_TOGETHER, "for each: urgent concern", "anything but an audit");
        }
      }
    }
  }

  private static void checkAudit(ReviewType type, AuditRules audit, Violations found) {
    if (type.step(audit.returns()).filter(AuditCheck::isCompletedByForms).isEmpty()) {
      found.at(
          "audit.answered at",
          Kind.NOT_TOGETHER,
          "answered at: " + audit.returns(),
          "anything but a duty of each involved agency that has no options, required questions or manager’s approval");
    }
    if (audit.report().isPresent()
        && AuditReportTemplate.of(type).filter(AuditReportTemplate::completesStep).isEmpty()) {
      found.at(
          "audit.report",
          Kind.NOT_TOGETHER,
          "report: " + audit.report().get(),
          "anything but a document of one owner’s duty that has no options, and whose other required questions take text");
    }
    if (Set.copyOf(audit.grades()).size() < Math.max(2, audit.grades().size())
        && audit.questions().stream()
            .anyMatch(standard -> standard.question().kind() == AuditQuestion.Kind.GRADED)) {
      found.at(
          "audit.grades",
          Kind.NOT_TOGETHER,
          "answered with: grade",
          "fewer than 2 grades, or a grade that is listed twice");
    }
  }

  private static boolean isCompletedByForms(Step step) {
    return step instanceof Step.Obligation duty
        && duty.owner() instanceof Owner.EachInvolvedAgency
        && duty.answers().isEmpty()
        && !duty.agreedFirst()
        && duty.questions().stream().allMatch(question -> question.rule().isEmpty());
  }
}
