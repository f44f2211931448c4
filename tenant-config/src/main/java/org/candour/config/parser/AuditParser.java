package org.candour.config.parser;

import java.util.List;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.pathway.AuditRules;
import org.candour.domain.rule.Rule;

/** Parses what makes a matter an audit. */
record AuditParser(FrameworkParseContext context, Rule ofMatter) {
  static final String KEY = "audit";

  private static final KeywordSet<AuditRules.Scope> SCOPES =
      new KeywordSet<>(AuditRules.Scope.CASE_FILES)
          .and("case files", AuditRules.Scope.CASE_FILES)
          .and("organisations", AuditRules.Scope.ORGANISATIONS);

  private static final KeywordSet<AuditQuestion.Kind> KINDS =
      new KeywordSet<>(AuditQuestion.Kind.OPEN)
          .and("text", AuditQuestion.Kind.OPEN)
          .and("grade", AuditQuestion.Kind.GRADED)
          .and("number", AuditQuestion.Kind.NUMERIC);

  AuditRules rules(YamlSection section) {
    return new AuditRules(
        context.rules().optionalRule(section).orElse(ofMatter),
        SCOPES.of(section.requiredText("of"), context.frameworkErrors()),
        section.text("answered at"),
        section.strings("grades"),
        List.copyOf(section.subsections("questions", this::question).values()),
        section.optionalString("report"));
  }

  private AuditRules.Standard question(YamlSection section) {
    context.names().checkIdFormat(section);
    return new AuditRules.Standard(
        new AuditQuestion(
            section.id(),
            section.text("name"),
            KINDS.of(section.optionalText("answered with"), context.frameworkErrors())),
        context.rules().optionalRule(section));
  }
}
