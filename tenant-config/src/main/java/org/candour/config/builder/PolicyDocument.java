package org.candour.config.builder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.IdNamespaces;
import org.candour.config.form.PolicyIdGenerator;
import org.candour.config.form.RuleDefaults;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * A working copy of a policy, which turns the changes made to it into minimal edits of the text.
 */
final class PolicyDocument {

  private final EditablePolicy original;
  private final PolicyNode root;
  private final Set<String> newIds = new HashSet<>();
  private final List<String> ruleIds;
  private final Map<String, String> placements = new LinkedHashMap<>();

  PolicyDocument(EditablePolicy original) {
    this.original = original;
    this.root = original.root().copy();
    this.ruleIds = new ArrayList<>(original.rules());
  }

  PolicyNode root() {
    return root;
  }

  /** Returns the mapping at a path, adding it if necessary. */
  PolicyNode open(PolicyPath path) {
    PolicyNode node = root;
    for (String key : path.segments()) {
      node = node.open(key);
    }
    return node;
  }

  StepOrder order(PolicyPath steps) {
    return new StepOrder(open(steps));
  }

  /** Adds a named entry to a collection and returns its generated id. */
  String add(PolicyPath collection, String name, Object value) {
    Set<String> taken = new HashSet<>(IdNamespaces.taken(original, collection));
    taken.addAll(newIds);
    taken.add("referral");
    if (collection.endsWith("asks")) { // Deadlines and reports name a question without its step.
      root.descendants().forEach(node -> taken.addAll(node.get("asks").keys()));
    }
    String id = PolicyIdGenerator.of(name, taken);
    newIds.add(id);
    open(collection).set(id, value);
    return id;
  }

  /** Defines a new rule of the partnership's own in a section. */
  void defineRule(PolicyNode section, String message, String cites, String level) {
    String id = PolicyIdGenerator.rule(RuleDefaults.OWN_SERIES, ruleIds);
    ruleIds.add(id);
    section.set("rule", id).set("says", message).set("cites", cites).set("level", level);
  }

  /** Updates a rule's wording if it is still the one that the editor proposed. */
  static void reword(PolicyNode section, String proposedBefore, String proposedNow) {
    if (section.text("says").equals(proposedBefore)) {
      section.set("says", proposedNow);
    }
  }

  /** Writes a new entry above a sibling, so that the text reads in the order of the work. */
  void placeAbove(PolicyPath path, PolicyPath sibling) {
    placements.put(path.text(), sibling.text());
  }

  /** Returns the text of the policy with the changes. */
  String text() {
    keepRulesInUse();
    List<YamlEdit> edits = YamlEdits.between(original.root(), root);
    String text = BatchEditor.apply(original.layout(), edits);
    for (Map.Entry<String, String> placement : placements.entrySet()) {
      text = YamlEdits.moveAbove(text, placement.getKey(), placement.getValue());
    }
    return text;
  }

  /** Moves a rule under {@code rules} if its definition was removed but it is still referred to. */
  private void keepRulesInUse() {
    Set<String> missing = new HashSet<>();
    Set<String> defined = new HashSet<>();
    for (PolicyNode section : root.descendants().filter(PolicyNode::isMapping).toList()) {
      for (String key : List.of("rule", "also carries", "reason")) {
        if (section.has(key)) {
          missing.addAll(section.texts(key));
        }
      }
      if (section.has("says")) {
        defined.add(section.text("rule"));
      }
    }
    missing.removeAll(defined);
    if (missing.isEmpty()) {
      return;
    }
    List<PolicyNode> rules = new ArrayList<>(root.items("rules"));
    for (PolicyNode section : original.root().descendants().toList()) {
      if (section.has("says") && missing.remove(section.text("rule"))) {
        rules.add(section.only(KeyGroup.RULE_DEFINITION.keys()));
        root.set("rules", rules);
      }
    }
  }
}
