package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.parser.NationalRuleParser;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** A rule and the sections that use it. It rewords the rule in some of them, or in all. */
public record SharedRule(EditablePolicy policy, String id) {
  private static final String RULE = "rule";
  private static final String ALSO = "also carries";

  /**
   * A text in which a shared rule's new wording applies in one place only.
   *
   * @param detached the path of each section that got its own rule, by the shared rule's id
   */
  public record Confined(String text, Map<String, String> detached) {}

  /**
   * Confines an edit of a shared rule to the section that was being edited.
   *
   * @param at the path of that section; if empty, it is inferred from the other changes
   */
  public static Confined confine(EditablePolicy before, EditablePolicy edited, String at) {
    EditablePolicy after = edited;
    Map<String, String> detached = new LinkedHashMap<>();
    Map<String, PolicyNode> old = definitions(before);
    for (Map.Entry<String, PolicyNode> rule : definitions(edited).entrySet()) {
      PolicyNode kept = old.get(rule.getKey());
      if (kept == null
          || kept.equals(rule.getValue())
          || followsCriterion(edited, rule.getKey(), kept)) {
        continue;
      }
      SharedRule shared = new SharedRule(after, rule.getKey());
      List<PolicyPath> here = at.isEmpty() ? shared.changedPlaces(before) : shared.placesAt(at);
      if (!here.isEmpty() && here.size() < shared.places().size()) {
        after = EditablePolicy.of(shared.detach(here, rule.getValue(), kept)).orElseThrow();
        detached.put(rule.getKey(), here.get(0).text());
      }
    }
    return new Confined(after.yaml(), detached);
  }

  /**
   * Whether only a criterion's proposed wording changed, which its questions and outcomes share.
   */
  private static boolean followsCriterion(EditablePolicy edited, String id, PolicyNode kept) {
    PolicyNode section = edited.ruleDefinitionPath(id).map(edited::at).orElse(PolicyNode.MISSING);
    return new CriterionWording(edited.root()).isProposed(section)
        && section.only(KeyGroup.RULE_STATEMENT.keys()).put("says", kept.text("says")).equals(kept);
  }

  /** Returns the first definition of every rule, by id. */
  static Map<String, PolicyNode> definitions(EditablePolicy policy) {
    Map<String, PolicyNode> all = new LinkedHashMap<>();
    for (PolicyPath path : policy.paths()) {
      if (path.endsWith("says")) {
        PolicyNode section = policy.at(path.parent());
        section
            .findText(RULE)
            .ifPresent(id -> all.putIfAbsent(id, section.only(KeyGroup.RULE_STATEMENT.keys())));
      }
    }
    return all;
  }

  /** Returns the paths of the sections that the rule governs or that also carry it. */
  public List<PolicyPath> places() {
    Stream<PolicyPath> carrying =
        policy.paths().stream()
            .filter(path -> path.withoutLastIndex().endsWith(ALSO) && policy.at(path).is(id));
    return Stream.concat(governed().stream(), carrying).toList();
  }

  private List<PolicyPath> governed() {
    return policy.pathsWithRule(id).stream().filter(path -> !path.isWithin("rules")).toList();
  }

  /**
   * Returns the places that a path means: itself, those inside it, or the nearest one around it.
   */
  public List<PolicyPath> placesAt(String at) {
    PolicyPath section = PolicyPath.of(at);
    List<PolicyPath> all = governed();
    List<PolicyPath> inside = all.stream().filter(path -> path.isBelow(section)).toList();
    if (!all.contains(section) && !inside.isEmpty()) {
      return inside;
    }
    return section.ancestry().stream().filter(all::contains).limit(1).toList();
  }

  /** Returns the places whose settings changed too, or else the place that defines the rule. */
  private List<PolicyPath> changedPlaces(EditablePolicy before) {
    List<PolicyPath> changed =
        YamlEdits.between(before.layout(), policy.layout()).stream()
            .map(YamlEdit::affectedPath)
            .filter(path -> !KeyGroup.RULE_DEFINITION.contains(PolicyPath.of(path).key()))
            .flatMap(path -> placesAt(path).stream())
            .distinct()
            .toList();
    return changed.isEmpty()
        ? policy.ruleDefinitionPath(id).map(path -> placesAt(path.text())).orElse(List.of())
        : changed;
  }

  /** Returns the text with new wording for the rule wherever it is used. */
  public String reword(String message) {
    return define(policy.yaml(), policy.ruleDefinitionPath(id).orElseThrow(), id, saying(message));
  }

  /**
   * Returns the text with new wording in one place, which gets its own rule if this one is shared.
   */
  public String rewordAt(String at, String message) {
    List<PolicyPath> here = placesAt(at);
    return here.isEmpty() || here.size() == places().size()
        ? reword(message)
        : detach(here, saying(message), definition());
  }

  /** Returns the text with this rule's wording given to another rule, which then replaces it. */
  public String mergeInto(String other) {
    String text =
        define(policy.yaml(), policy.ruleDefinitionPath(other).orElseThrow(), other, definition());
    for (PolicyPath path : policy.pathsWithRule(id)) {
      text = define(text, path, other, PolicyNode.empty());
    }
    List<String> marked = nationalRules();
    return marked.remove(id) && !marked.isEmpty()
        ? new YamlEdit.Put(NationalRuleParser.RULES, marked).applyTo(text)
        : text;
  }

  private PolicyNode definition() {
    return definitions(policy).getOrDefault(id, PolicyNode.empty());
  }

  private PolicyNode saying(String message) {
    return definition().put("says", message);
  }

  private String detach(List<PolicyPath> here, PolicyNode own, PolicyNode kept) {
    String fresh = PolicyIdGenerator.rule(id, policy.rules());
    String text = policy.yaml();
    for (PolicyPath path : here) {
      text = define(text, path, fresh, path.equals(here.get(0)) ? own : PolicyNode.empty());
    }
    Optional<PolicyPath> home =
        Stream.concat(policy.ruleDefinitionPath(id).stream(), governed().stream())
            .filter(path -> !here.contains(path))
            .findFirst();
    text =
        home.isPresent()
            ? define(text, home.get(), id, kept)
            : YamlEdits.apply(
                text,
                PolicySectionRemoval.addToRules(
                    policy, List.of(withRule(PolicyNode.empty(), id, kept))));
    List<String> marked = nationalRules();
    if (!marked.contains(id)) {
      return text;
    }
    marked.add(fresh);
    return new YamlEdit.Put(NationalRuleParser.RULES, marked).applyTo(text);
  }

  private List<String> nationalRules() {
    return new ArrayList<>(policy.at(NationalRuleParser.RULES).texts());
  }

  private static String define(String text, PolicyPath path, String rule, PolicyNode definition) {
    PolicyNode keys = EditablePolicy.of(text).orElseThrow().at(path);
    return YamlEdits.apply(text, YamlEdits.between(keys, withRule(keys, rule, definition)));
  }

  /** Returns a section's keys with another rule. An empty definition only refers to it. */
  static PolicyNode withRule(PolicyNode section, String rule, PolicyNode definition) {
    return section
        .orEmpty()
        .copy()
        .remove(KeyGroup.RULE_DEFINITION.keys())
        .put(RULE, rule)
        .putAll(definition);
  }
}
