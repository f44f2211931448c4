package org.candour.config.published;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyNode;

/**
 * The three texts of a merge, with the same rule at each position of {@code rules}. A merge
 * compares lists by position, so one rule added by the partnership would otherwise keep out all of
 * an update's.
 */
record AlignedRules(String base, String own, String bundled) {
  private static final String RULES = "rules";

  static AlignedRules of(String base, String own, String bundled) {
    Map<String, PolicyNode> before = byId(YamlLayout.rootOf(base));
    Map<String, PolicyNode> kept = byId(YamlLayout.rootOf(own));
    Map<String, PolicyNode> after = byId(YamlLayout.rootOf(bundled));
    if (base.equals(own) || before.equals(after) || YamlLayout.of(own).isEmpty()) {
      return new AlignedRules(base, own, bundled);
    }
    kept.entrySet()
        .removeIf(
            rule ->
                !after.containsKey(rule.getKey())
                    && rule.getValue().equals(before.get(rule.getKey())));
    after.forEach(
        (id, rule) -> {
          if (!before.containsKey(id)) {
            kept.putIfAbsent(id, rule);
          }
        });
    return new AlignedRules(
        align(base, before, kept), align(own, kept, kept), align(bundled, after, kept));
  }

  static Map<String, PolicyNode> byId(PolicyNode policy) {
    Map<String, PolicyNode> rules = new LinkedHashMap<>();
    policy.items(RULES).forEach(rule -> rules.put(rule.text("rule"), rule));
    return rules;
  }

  private static String align(
      String text, Map<String, PolicyNode> rules, Map<String, PolicyNode> kept) {
    List<PolicyNode> aligned =
        kept.entrySet().stream()
            .map(rule -> rules.getOrDefault(rule.getKey(), rule.getValue()))
            .toList();
    PolicyNode policy = YamlLayout.rootOf(text);
    return BatchEditor.apply(
        YamlLayout.of(text).orElseThrow(),
        YamlEdits.between(policy, policy.copy().set(RULES, aligned)));
  }
}
