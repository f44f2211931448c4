package org.candour.config.review;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.BatchEditor;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.EditablePolicy;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;

/**
 * Merges one agency into another in a policy and its examples. The successor records the former
 * name under {@code took over}, from which the engine carries people and open work across.
 */
public record OrganisationMerge(String former, String successor) {
  static final String TOOK_OVER = "took over";
  private static final String AGENCIES = "agencies";

  /** Returns the mergers that a draft makes. */
  static List<OrganisationMerge> between(EditablePolicy base, EditablePolicy draft) {
    return draft.at(AGENCIES).keys().stream()
        .flatMap(
            id ->
                draft.at(AGENCIES + "." + id + "." + TOOK_OVER).keys().stream()
                    .map(former -> new OrganisationMerge(former, id)))
        .filter(
            merge ->
                base.at(AGENCIES).has(merge.former()) && !draft.at(AGENCIES).has(merge.former()))
        .toList();
  }

  /** Returns the text of a version with these mergers applied. */
  static String applyAll(EditablePolicy base, List<OrganisationMerge> mergers) {
    EditablePolicy merged = base;
    for (OrganisationMerge merge : mergers) {
      merged = EditablePolicy.of(merge.applyTo(merged)).orElseThrow();
    }
    return merged.yaml();
  }

  /** Returns why the merger is not possible, by field: {@code organisation} or {@code into}. */
  public Map<String, String> validate(EditablePolicy policy) {
    Map<String, String> errors = new LinkedHashMap<>();
    if (!policy.at(AGENCIES).has(former)) {
      errors.put("organisation", "Select the organisation that is closing");
    }
    if (!policy.at(AGENCIES).has(successor)) {
      errors.put("into", "Select the organisation that takes over");
    } else if (successor.equals(former)) {
      errors.put("into", "Select a different organisation to take over");
    }
    return errors;
  }

  /** Returns both texts after a valid merger. */
  public PolicyText applyTo(EditablePolicy policy, String examples) {
    return new PolicyText(
        applyTo(policy),
        YamlLayout.of(examples)
            .filter(layout -> layout.has("examples"))
            .map(
                layout -> {
                  PolicyNode all = layout.node("examples");
                  return BatchEditor.apply(layout, YamlEdits.between(all, inExamples(all)));
                })
            .orElse(examples));
  }

  private String applyTo(EditablePolicy policy) {
    PolicyNode agencies = policy.at(AGENCIES);
    PolicyNode old = agencies.get(former);
    PolicyNode next = agencies.remove(former).open(successor).putIfAbsent("name", successor);
    String oldName = old.findText("name").orElse(former);
    List<PolicyNode> tags =
        Stream.of(next, old).flatMap(agency -> agency.items("is").stream()).distinct().toList();
    if (tags.size() > next.items("is").size()) {
      next.put("is", tags);
    }
    next.open(TOOK_OVER).putAll(old.get(TOOK_OVER)).put(former, oldName);
    PolicyNode merged =
        inPolicy(policy.root(), oldName, next.get("name") + " (formerly " + oldName + ")")
            .put(AGENCIES, agencies);
    if (merged.has("examples")) {
      merged.put("examples", inExamples(merged.get("examples")));
    }
    return BatchEditor.apply(policy.layout(), YamlEdits.between(policy.root(), merged));
  }

  /** Repoints references, and renames the seats that were named after the former agency. */
  private PolicyNode inPolicy(PolicyNode node, String oldName, String newName) {
    if (node.is(former) && KeyGroup.AGENCY_REFERENCES.contains(node.key())) {
      return PolicyNode.of(successor);
    }
    PolicyNode merged = node.map(inner -> inPolicy(inner, oldName, newName));
    if (node.get("agency").is(former) && node.get("name").is(oldName)) {
      merged.put("name", newName);
    }
    return withoutRepeatedSuccessor(merged);
  }

  private PolicyNode inExamples(PolicyNode node) {
    if (node.isText()) {
      // An expected chronology entry is an agency followed by a date.
      return PolicyNode.of(
          node.text()
              .replaceFirst(
                  "^" + Pattern.quote(former) + "(?=$| \\d)", Matcher.quoteReplacement(successor)));
    }
    return withoutRepeatedSuccessor(
        node.map(
            key -> key.equals(former) ? successor : key,
            inner -> KeyGroup.EXAMPLE_TEXT.contains(inner.key()) ? inner : inExamples(inner)));
  }

  private PolicyNode withoutRepeatedSuccessor(PolicyNode node) {
    if (!node.isList()) {
      return node;
    }
    List<PolicyNode> kept = new ArrayList<>();
    for (PolicyNode item : node.items()) {
      if (!item.is(successor) || !kept.contains(item)) {
        kept.add(item);
      }
    }
    return PolicyNode.of(kept);
  }
}
