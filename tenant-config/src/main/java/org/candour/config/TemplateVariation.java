package org.candour.config;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Cuts the whole template down to some of its parts, as {@code parts.yaml} declares. */
final class TemplateVariation {
  private final Map<String, Set<String>> removed = new HashMap<>();
  private final Map<String, String> wording = new HashMap<>();
  private final Map<String, String> replacements = new HashMap<>();

  /** Combines the declared variations that apply to these parts. */
  TemplateVariation(List<PolicyNode> variations, List<String> covers) {
    for (PolicyNode variation : variations) {
      if (covers.containsAll(variation.texts("with"))
          && Collections.disjoint(covers, variation.texts("without"))) {
        for (PolicyNode section : variation.get("remove").children()) {
          removed.computeIfAbsent(section.key(), path -> new HashSet<>()).addAll(section.texts());
        }
        variation.get("set").children().forEach(text -> wording.put(text.key(), text.text()));
        variation.get("replace").children().forEach(id -> replacements.put(id.key(), id.text()));
      }
    }
  }

  PolicyText applyTo(PolicyText whole) {
    String examples =
        ExampleRemoval.withoutReviews(whole.examples(), removed.getOrDefault("reviews", Set.of()));
    return new PolicyText(vary(whole.text()), vary(examples));
  }

  private String vary(String yaml) {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    PolicyNode root = layout.node(PolicyPath.ROOT);
    PolicyNode varied = PolicyNode.of(vary(root));
    for (PolicyNode section : varied.children()) {
      if (section.isMapping() ? !section.hasKeys() : section.items().isEmpty()) {
        varied.remove(section.key());
      }
    }
    return BatchEditor.apply(layout, YamlEdits.between(root, varied));
  }

  private Object vary(PolicyNode node) {
    String path = node.path().text();
    if (node.isText()) {
      return wording.getOrDefault(path, replacements.getOrDefault(node.text(), node.text()));
    }
    Set<String> members = removed.getOrDefault(path, Set.of());
    if (node.isMapping()) {
      return node.map(this::vary).remove(members);
    }
    return node.items().stream()
        .filter(item -> !members.contains(item.findText("rule").orElse(item.text())))
        .map(this::vary)
        .toList();
  }
}
