package org.candour.api.common.problem;

import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleId;

/**
 * A partnership's rule, with its citation in the source document.
 *
 * @param assumed the interpretation used where the document is unclear
 * @param setAsideBy the only posts whose holders may override it with a justification
 */
public record RuleResponse(
    RuleId id,
    String says,
    Enforcement level,
    Cites cites,
    Optional<String> assumed,
    Optional<List<String>> setAsideBy) {

  /** The document and section that a rule comes from. */
  public record Cites(String document, String section) {}

  public static RuleResponse of(Rule rule) {
    Cites cites = new Cites(rule.cites().document(), rule.cites().section());
    return new RuleResponse(
        rule.id(),
        rule.text(),
        rule.level(),
        cites,
        rule.assumed(),
        rule.setAside().map(authority -> List.copyOf(authority.posts().values())));
  }
}
