package org.candour.config.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.lint.SemanticChecks.Violation;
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
  public Stream<Violation> of(Framework framework) {
    List<Violation> found = new ArrayList<>();
    for (ReviewType type :
        Stream.concat(framework.reviews().values().stream(), framework.ofCase().stream())
            .toList()) {
      String path = type.isOfCase() ? "case duties" : "reviews." + type.id();
      if (type.audit().isEmpty()) {
        type.steps().stream()
            .filter(step -> step.items().isFor(StepItems.ForEach.URGENT_CONCERN))
            .forEach(
                step ->
                    found.add(
                        conflict(
                            path,
                            (type.isOfCase() ? "" : "steps.") + step.id(),
                            "for each: urgent concern",
                            "anything but an audit")));
        continue;
      }
      AuditRules audit = type.audit().get();
      if (type.step(audit.returns()).filter(AuditCheck::isCompletedByForms).isEmpty()) {
        found.add(
            conflict(
                path,
                "audit.answered at",
                "answered at: " + audit.returns(),
                "anything but a duty of each involved agency that has no options, required questions or manager’s approval"));
      }
      if (audit.report().isPresent()
          && AuditReportTemplate.of(type).filter(AuditReportTemplate::completesStep).isEmpty()) {
        found.add(
            conflict(
                path,
                "audit.report",
                "report: " + audit.report().get(),
                "anything but a document of one owner’s duty that has no options, and whose other required questions take text"));
      }
      if (Set.copyOf(audit.grades()).size() < Math.max(2, audit.grades().size())
          && audit.questions().stream()
              .anyMatch(standard -> standard.question().kind() == AuditQuestion.Kind.GRADED)) {
        found.add(
            conflict(
                path,
                "audit.grades",
                "answered with: grade",
                "fewer than 2 grades, or a grade that is listed twice"));
      }
    }
    return found.stream();
  }

  private static boolean isCompletedByForms(Step step) {
    return step instanceof Step.Obligation duty
        && duty.owner() instanceof Owner.EachInvolvedAgency
        && duty.answers().isEmpty()
        && !duty.agreedFirst()
        && duty.questions().stream().allMatch(question -> question.rule().isEmpty());
  }

  private static Violation conflict(String path, String key, String setting, String with) {
    return Violation.atKey(path, key, FrameworkError.Kind.NOT_TOGETHER, setting, with);
  }
}
