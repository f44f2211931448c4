package org.candour.config.prose;

import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditReportTemplate;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;

/** Describes what makes a matter an audit. */
record AuditDescriber(ReviewType type, AuditRules audit, ClauseCollector clauses) {
  private static final String TOPIC = "Audit";

  void addStatements() {
    clauses.addStatement(
        audit.rule(),
        TOPIC,
        audit.hasSubjects()
            ? "This is an audit of case files. Each agency answers the same questions about each subject."
            : "This is a self-assessment. Each organisation grades itself, starting from its last answers, and the grades are moderated.");
    add(
        "answered at",
        "Answering every question completes "
            + FrameworkDisplayNames.quoted(
                type.step(audit.returns()).map(Step::name).orElse(audit.returns()))
            + ". The questions cannot be changed once the audit is sent.");
    AuditReportTemplate.of(type)
        .ifPresent(
            report ->
                add(
                    "report",
                    FrameworkDisplayNames.quoted(report.name())
                        + " is drafted from the results, findings and actions. Sending it completes "
                        + FrameworkDisplayNames.quoted(report.step().name())
                        + "."));
    if (!audit.grades().isEmpty()) {
      add(
          "grades",
          "It starts with the grades "
              + Sentence.and(audit.grades().stream().map(FrameworkDisplayNames::quoted).toList())
              + ".");
    }
    for (AuditRules.Standard standard : audit.questions()) {
      AuditQuestion question = standard.question();
      clauses
          .forKey("questions." + question.id())
          .addStatement(
              standard.rule().orElse(audit.rule()),
              TOPIC,
              (standard.rule().isPresent()
                      ? "Every audit asks "
                      : "Unless the lead changes it, an audit asks ")
                  + FrameworkDisplayNames.quoted(question.text())
                  + switch (question.kind()) {
                    case OPEN -> ", which is answered in words.";
                    case GRADED -> ", which is answered with a grade.";
                    case NUMERIC -> ", which is answered with a number.";
                  });
    }
  }

  private void add(String key, String statement) {
    clauses.forKey(key).addStatement(audit.rule(), TOPIC, statement);
  }
}
