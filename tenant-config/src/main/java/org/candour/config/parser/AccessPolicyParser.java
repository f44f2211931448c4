package org.candour.config.parser;

import java.util.Map;
import java.util.Optional;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/**
 * Parses who answers a request for access to a case, how long access lasts, and what a user must
 * declare before seeing its papers.
 */
public record AccessPolicyParser(FrameworkParseContext context) {

  public CaseAccessRules access(YamlSection root) {
    return root.node("access")
        .map(node -> YamlSection.read(node, context.frameworkErrors(), this::read))
        .orElse(CaseAccessRules.notSet());
  }

  private CaseAccessRules read(YamlSection section) {
    boolean answers = section.peek("answered by") || section.peek("for at most");
    Optional<Limit> atMost =
        section.optionalText("for at most").map(text -> new TimeAmountParser(context).amount(text));
    Optional<Rule> rule =
        answers ? Optional.of(context.rules().of(section)) : context.rules().optionalRule(section);
    Map<String, CaseAccessRules.Declaration> declarations =
        section.subsections("declare first", this::declaration);
    return new CaseAccessRules(
        new OwnerParser(context).all(section, "answered by"), atMost, rule, declarations);
  }

  private CaseAccessRules.Declaration declaration(YamlSection section) {
    context.names().checkIdFormat(section);
    return new CaseAccessRules.Declaration(
        section.id(),
        section.text("name"),
        context.rules().of(section),
        section.flag("or dealt with", false));
  }
}
