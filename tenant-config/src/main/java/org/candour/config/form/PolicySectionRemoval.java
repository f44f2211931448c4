package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;

/**
 * The effect of removing a section. Rules that it defines and that other sections use move to
 * {@code rules} in the same change.
 *
 * @param kept the text of the rules preserved in this way
 * @param named the new validation errors, which show where the section is still referenced
 * @param notes the comments on its lines, which are removed with it
 */
public record PolicySectionRemoval(
    String text,
    List<YamlEdit> edits,
    List<String> kept,
    List<FrameworkError> named,
    List<String> notes) {
  public static final Set<String> RULE_DEFINITION_KEYS =
      Set.of("rule", "says", "cites", "level", "assumed", "set aside by");

  public PolicySectionRemoval {
    edits = List.copyOf(edits);
    kept = List.copyOf(kept);
    named = List.copyOf(named);
    notes = List.copyOf(notes);
  }

  /** Computes the removal of the section at a path. */
  public static PolicySectionRemoval of(EditablePolicy policy, String at) {
    List<String> removedPaths = InlineTimeLimit.paths(policy, at);
    List<Map<String, Object>> orphans = new ArrayList<>();
    for (String path : policy.layout().paths()) {
      if (within(path, removedPaths) && policy.keys(path).get("rule") instanceof String rule) {
        Map<String, Object> keys = policy.keys(path);
        boolean elsewhere =
            policy.pathsWithRule(rule, "").stream()
                .anyMatch(userPath -> !within(userPath, removedPaths));
        if (keys.containsKey("says") && elsewhere) {
          keys.keySet().retainAll(RULE_DEFINITION_KEYS);
          orphans.add(keys);
        }
      }
    }
    List<YamlEdit> edits = new ArrayList<>();
    removedPaths.forEach(path -> edits.add(new YamlEdit.Remove(path)));
    if (!orphans.isEmpty()) {
      edits.addAll(0, addToRules(policy, orphans));
    }
    String without = YamlEdits.apply(policy.yaml(), edits);
    List<FrameworkError> before =
        ParsedDraft.of(policy.yaml(), UploadContext.unknown()).frameworkErrors();
    return new PolicySectionRemoval(
        without,
        edits,
        orphans.stream().map(ruleKeys -> String.valueOf(ruleKeys.get("says"))).toList(),
        ParsedDraft.of(without, UploadContext.unknown()).frameworkErrors().stream()
            .filter(frameworkError -> before.stream().noneMatch(old -> same(old, frameworkError)))
            .toList(),
        removedPaths.stream().flatMap(path -> notes(policy, path).stream()).toList());
  }

  /** Returns the edits that keep a section's rule for the other sections that use it. */
  public static List<YamlEdit> keepRuleOf(EditablePolicy policy, String at) {
    Map<String, Object> keys = policy.keys(at);
    keys.keySet().retainAll(RULE_DEFINITION_KEYS);
    return keys.containsKey("says")
            && keys.get("rule") instanceof String rule
            && policy.pathsWithRule(rule, "").size() > 1
        ? addToRules(policy, List.of(keys))
        : List.of();
  }

  static List<YamlEdit> addToRules(EditablePolicy policy, List<Map<String, Object>> rules) {
    Optional<Object> existing = policy.layout().value("rules");
    if (existing.isEmpty()) {
      return List.of(new YamlEdit.Add("", Optional.of("rules"), rules));
    }
    if (existing.get() instanceof Map<?, ?> soleRule) {
      List<Object> all = new ArrayList<>(List.of(soleRule));
      all.addAll(rules);
      return List.of(new YamlEdit.Put("rules", all));
    }
    return rules.stream()
        .<YamlEdit>map(rule -> new YamlEdit.Add("rules", Optional.empty(), rule))
        .toList();
  }

  private static boolean same(FrameworkError frameworkError, FrameworkError other) {
    return frameworkError.kind() == other.kind()
        && frameworkError.arguments().equals(other.arguments());
  }

  private static boolean within(String path, List<String> gone) {
    return gone.stream()
        .anyMatch(at -> path.equals(at) || path.startsWith(at + ".") || path.startsWith(at + "["));
  }

  private static List<String> notes(EditablePolicy policy, String at) {
    return policy
        .layout()
        .text(at)
        .map(
            lines ->
                lines
                    .lines()
                    .filter(line -> line.matches(".*(^|\\s)#.*"))
                    .map(line -> line.replaceFirst(".*?(^|\\s)#\\s*", ""))
                    .toList())
        .orElse(List.of());
  }
}
