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
    Map<String, Map<String, Object>> old = definitions(before);
    for (Map.Entry<String, Map<String, Object>> rule : definitions(edited).entrySet()) {
      Map<String, Object> kept = old.get(rule.getKey());
      if (kept == null || kept.equals(rule.getValue())) {
        continue;
      }
      SharedRule shared = new SharedRule(after, rule.getKey());
      List<String> here = at.isEmpty() ? shared.changedPlaces(before) : shared.placesAt(at);
      if (!here.isEmpty() && here.size() < shared.places().size()) {
        after = EditablePolicy.of(shared.detach(here, rule.getValue(), kept)).orElseThrow();
        detached.put(rule.getKey(), here.get(0));
      }
    }
    return new Confined(after.yaml(), detached);
  }

  /** Returns the first definition of every rule, by id. */
  static Map<String, Map<String, Object>> definitions(EditablePolicy policy) {
    Map<String, Map<String, Object>> all = new LinkedHashMap<>();
    for (String path : policy.layout().paths()) {
      if (path.endsWith(".says")) {
        Map<String, Object> keys = policy.keys(EditablePolicy.parentPath(path));
        keys.keySet().retainAll(PolicySectionRemoval.RULE_DEFINITION_KEYS);
        if (keys.remove(RULE) instanceof String id) {
          all.putIfAbsent(id, keys);
        }
      }
    }
    return all;
  }

  /** Returns the paths of the sections that the rule governs or that also carry it. */
  public List<String> places() {
    Stream<String> carrying =
        policy.layout().paths().stream()
            .filter(path -> path.replaceFirst("\\[\\d+]$", "").endsWith(ALSO))
            .filter(path -> policy.layout().value(path).equals(Optional.of(id)));
    return Stream.concat(governed().stream(), carrying).toList();
  }

  private List<String> governed() {
    return policy.pathsWithRule(id, "").stream().filter(path -> !path.startsWith("rules")).toList();
  }

  /**
   * Returns the places that a path means: itself, those inside it, or the nearest one around it.
   */
  public List<String> placesAt(String at) {
    List<String> all = governed();
    List<String> inside =
        all.stream()
            .filter(path -> path.startsWith(at + ".") || path.startsWith(at + "["))
            .toList();
    if (!all.contains(at) && !inside.isEmpty()) {
      return inside;
    }
    String path = at;
    while (!path.isEmpty() && !all.contains(path)) {
      path = EditablePolicy.parentPath(path);
    }
    return path.isEmpty() ? List.of() : List.of(path);
  }

  /** Returns the places whose settings changed too, or else the place that defines the rule. */
  private List<String> changedPlaces(EditablePolicy before) {
    List<String> changed =
        YamlEdits.between(before.layout(), policy.layout()).stream()
            .map(YamlEdit::affectedPath)
            .filter(
                path ->
                    !PolicySectionRemoval.RULE_DEFINITION_KEYS.contains(
                        EditablePolicy.lastSegment(path)))
            .flatMap(path -> placesAt(path).stream())
            .distinct()
            .toList();
    return changed.isEmpty()
        ? policy.ruleDefinitionPath(id).map(this::placesAt).orElse(List.of())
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
    List<String> here = placesAt(at);
    return here.isEmpty() || here.size() == places().size()
        ? reword(message)
        : detach(here, saying(message), definition());
  }

  /** Returns the text with this rule's wording given to another rule, which then replaces it. */
  public String mergeInto(String other) {
    String text =
        define(policy.yaml(), policy.ruleDefinitionPath(other).orElseThrow(), other, definition());
    for (String path : policy.pathsWithRule(id, "")) {
      text = define(text, path, other, Map.of());
    }
    List<Object> marked = nationalRules();
    return marked.remove(id) && !marked.isEmpty()
        ? new YamlEdit.Put(NationalRuleParser.RULES, marked).applyTo(text)
        : text;
  }

  private Map<String, Object> definition() {
    return definitions(policy).getOrDefault(id, Map.of());
  }

  private Map<String, Object> saying(String message) {
    Map<String, Object> keys = new LinkedHashMap<>(definition());
    keys.put("says", message);
    return keys;
  }

  private String detach(List<String> here, Map<String, Object> own, Map<String, Object> kept) {
    String fresh = PolicyIdGenerator.rule(id, policy.rules());
    String text = policy.yaml();
    for (String path : here) {
      text = define(text, path, fresh, path.equals(here.get(0)) ? own : Map.of());
    }
    Optional<String> home =
        Stream.concat(policy.ruleDefinitionPath(id).stream(), governed().stream())
            .filter(path -> !here.contains(path))
            .findFirst();
    text =
        home.isPresent()
            ? define(text, home.get(), id, kept)
            : YamlEdits.apply(
                text,
                PolicySectionRemoval.addToRules(policy, List.of(withRule(Map.of(), id, kept))));
    List<Object> marked = nationalRules();
    if (!marked.contains(id)) {
      return text;
    }
    marked.add(fresh);
    return new YamlEdit.Put(NationalRuleParser.RULES, marked).applyTo(text);
  }

  private List<Object> nationalRules() {
    Object marked = policy.layout().value(NationalRuleParser.RULES).orElse(List.of());
    return new ArrayList<>(marked instanceof List<?> ids ? ids : List.of(marked));
  }

  private static String define(
      String text, String path, String rule, Map<String, Object> definition) {
    Map<String, Object> keys = EditablePolicy.of(text).orElseThrow().keys(path);
    return YamlEdits.apply(text, YamlEdits.between(path, keys, withRule(keys, rule, definition)));
  }

  /** Returns a section's keys with another rule. An empty definition only refers to it. */
  static Map<String, Object> withRule(
      Map<String, Object> section, String rule, Map<String, Object> definition) {
    Map<String, Object> keys = new LinkedHashMap<>(section);
    keys.keySet().removeAll(PolicySectionRemoval.RULE_DEFINITION_KEYS);
    keys.put(RULE, rule);
    keys.putAll(definition);
    return keys;
  }
}
