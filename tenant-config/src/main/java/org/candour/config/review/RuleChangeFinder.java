package org.candour.config.review;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.SharedRule;
import org.candour.config.prose.PolicyClause;
import org.candour.config.review.ChangeLine.Risk;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Rule;

/** Finds the changes to the wording, source and enforcement of a draft's rules. */
final class RuleChangeFinder {
  static final String REWORDED = "wording of the rule: ";

  private final DraftComparison comparison;
  private final EditablePolicy before;
  private final EditablePolicy after;
  private final FoundChanges changes;

  RuleChangeFinder(DraftComparison comparison, FoundChanges changes) {
    this.comparison = comparison;
    this.before = comparison.oldText();
    this.after = comparison.text();
    this.changes = changes;
  }

  /** Reports a rule where it is defined, which is one place however many share it. */
  void compareRule(PolicyPath at, PolicyPath section) {
    if (after.has(at.child("says"))) {
      String id = after.ruleAt(at).orElse("");
      Rule now = comparison.framework().rules().get(id);
      Rule old =
          comparison
              .oldFramework()
              .rules()
              .getOrDefault(
                  id, comparison.oldFramework().rules().get(before.ruleAt(at).orElse("")));
      if (old != null && now != null) {
        compareRule(section, old, now);
      }
    }
  }

  private void compareRule(PolicyPath at, Rule old, Rule now) {
    String subject = at.isRoot() ? WordDiff.quote(now.text()) + ": " : changes.in(at);
    if (old.level() != now.level() || !old.setAside().equals(now.setAside())) {
      changes.add(
          at,
          Risk.SETTING,
          subject
              + PolicyClause.describeEnforcement(old)
              + " → "
              + PolicyClause.describeEnforcement(now),
          false);
    }
    if (!old.text().equals(now.text())) {
      changes.add(
          at,
          Risk.WORDING,
          subject + REWORDED + WordDiff.of(old.text(), now.text()) + sharing(now),
          false);
    } else if (!old.assumed().equals(now.assumed())
        || !old.cites().section().equals(now.cites().section())) {
      changes.add(at, Risk.WORDING, subject + "the rule’s source or assumption has changed", false);
    }
  }

  private String sharing(Rule rule) {
    int places = new SharedRule(after, rule.id().value()).places().size();
    return places > 1 ? " (in all " + places + " places that share it)" : "";
  }

  void compareUnattachedRules() {
    Set<String> ids = new LinkedHashSet<>();
    Stream.of(after, before)
        .flatMap(policy -> policy.at("rules").items().stream())
        .forEach(rule -> ids.add(rule.text("rule")));
    for (String id : ids) {
      Rule old = comparison.oldFramework().rules().get(id);
      Rule now = comparison.framework().rules().get(id);
      if (old != null && now != null) {
        compareRule(PolicyPath.ROOT, old, now);
      } else if (old != null) {
        changes.add(
            PolicyPath.ROOT,
            Risk.REMOVAL,
            "The rule " + WordDiff.quote(old.text()) + " is removed",
            false);
      } else if (now != null
          && comparison.oldFramework().rules().values().stream()
              .noneMatch(rule -> rule.text().equals(now.text()))) {
        changes.add(
            PolicyPath.ROOT, Risk.ADDITION, "New rule " + WordDiff.quote(now.text()), false);
      }
    }
  }

  static PolicyNode withoutRules(PolicyNode node) {
    return node.map(RuleChangeFinder::withoutRules).remove(KeyGroup.RULE_DEFINITION.keys());
  }
}
