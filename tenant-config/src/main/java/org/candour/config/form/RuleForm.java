package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;

/**
 * The form fields for the rule behind a section: what the partnership's document says, and where.
 * Several sections may share a rule; it is defined in one of them, and its wording is edited there.
 *
 * @param id the rule id; empty if the section has no rule yet
 * @param needed whether the section requires a rule
 * @param others the number of other sections that share it
 * @param twin the text of a different rule that mistakenly has the same number; empty if there is
 *     none
 */
public record RuleForm(
    String id,
    String message,
    String document,
    String section,
    String level,
    String assumed,
    List<String> setAside,
    boolean needed,
    int others,
    String twin) {
  public static final String SAYS = "rule-says";
  public static final String DOCUMENT = "rule-document";
  public static final String SECTION = "rule-section";
  public static final String LEVEL = "rule-level";
  public static final String ASSUMED = "rule-assumed";
  public static final String ASIDE = "rule-aside";
  public static final String SAME = "rule-same";

  /** The field that asks for a new number, because another rule has the same one. */
  public static final String NUMBER = "rule-number";

  private static final String RULE = "rule";

  public RuleForm {
    setAside = List.copyOf(setAside);
  }

  /** Loads the current rule of a section. */
  static RuleForm of(EditablePolicy policy, String at, boolean needed) {
    String id = policy.keys(at).get(RULE) instanceof String ruleId ? ruleId : "";
    Map<String, Object> own = policy.keys(at);
    Map<String, Object> stated =
        own.containsKey("says") && !id.isEmpty()
            ? own
            : policy
                .ruleDefinitionPath(id)
                .filter(where -> !id.isEmpty())
                .map(policy::keys)
                .orElse(Map.of());
    List<Map<String, Object>> carrying =
        id.isEmpty() ? List.of() : policy.pathsWithRule(id, "").stream().map(policy::keys).toList();
    List<Map<String, Object>> twins =
        carrying.stream()
            .filter(
                section ->
                    section.containsKey("says")
                        && !definitionKeys(section).equals(definitionKeys(stated)))
            .toList();
    String cites = textAt(stated, "cites");
    int comma = cites.indexOf(',');
    return new RuleForm(
        id,
        textAt(stated, "says"),
        comma < 0 ? cites : cites.substring(0, comma),
        comma < 0 ? "" : cites.substring(comma + 1).strip(),
        textAt(stated, "level"),
        textAt(stated, "assumed"),
        stated.containsKey("set aside by") ? texts(stated.get("set aside by")) : List.of(),
        needed,
        Math.max(0, carrying.size() - twins.size() - 1),
        twins.stream().findFirst().map(duplicate -> textAt(duplicate, "says")).orElse(""));
  }

  /**
   * Returns only the keys that define the rule. Two definitions with one id must match, or they are
   * different rules.
   */
  private static Map<String, Object> definitionKeys(Map<String, Object> keys) {
    Map<String, Object> definition = new HashMap<>(keys);
    definition.keySet().retainAll(PolicySectionRemoval.RULE_DEFINITION_KEYS);
    return definition;
  }

  private static String textAt(Map<String, Object> stated, String key) {
    return stated.get(key) instanceof String text ? text : "";
  }

  private static List<String> texts(Object value) {
    return value instanceof List<?> items
        ? items.stream().map(Object::toString).toList()
        : List.of(value.toString());
  }

  /** Returns the current field values. */
  Map<String, List<String>> currentValues() {
    return Map.of(
        SAYS,
        List.of(message),
        DOCUMENT,
        List.of(document),
        SECTION,
        List.of(section),
        LEVEL,
        List.of(level),
        ASSUMED,
        List.of(assumed),
        ASIDE,
        setAside);
  }

  /** Returns this form with the submitted values. */
  RuleForm withSubmitted(PolicyFormSubmission submission) {
    return new RuleForm(
        id,
        submission.text(SAYS),
        submission.text(DOCUMENT),
        submission.text(SECTION),
        submission.text(LEVEL),
        submission.text(ASSUMED),
        submission.all(ASIDE).stream().filter(post -> !post.isBlank()).toList(),
        needed,
        others,
        twin);
  }

  /** Validates the required fields. */
  List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    if (!submission.text(SAME).isEmpty() || (!needed && message.isEmpty() && id.isEmpty())) {
      return List.of();
    }
    List<PolicyFieldError> errors = new ArrayList<>();
    if (message.isEmpty()) {
      errors.add(new PolicyFieldError(SAYS, "Enter what your document says, in one sentence"));
    }
    if (document.isEmpty()) {
      errors.add(new PolicyFieldError(DOCUMENT, "Select the source document"));
    }
    if (level.isEmpty()) {
      errors.add(new PolicyFieldError(LEVEL, "Select what happens if the rule is not followed"));
    }
    return List.copyOf(errors);
  }

  boolean hasText() {
    return !message.isEmpty();
  }

  /** Writes the rule's keys over the existing entries, keeping their order. */
  Map<String, Object> keys(Map<String, Object> before) {
    Map<String, Object> keys = new LinkedHashMap<>(before);
    put(keys, "says", message);
    put(keys, "cites", section.isEmpty() ? document : document + ", " + section);
    put(keys, "level", level);
    put(keys, "assumed", assumed);
    if (setAside.isEmpty()) {
      keys.remove("set aside by");
    } else if (!setAside.equals(
        Optional.ofNullable(before.get("set aside by")).map(RuleForm::texts).orElse(List.of()))) {
      keys.put("set aside by", setAside);
    }
    return keys;
  }

  private static void put(Map<String, Object> keys, String key, String value) {
    if (value.isEmpty()) {
      keys.remove(key);
    } else {
      keys.put(key, value);
    }
  }

  /** Returns the edits to the rule's definition, if that is in another section. */
  List<YamlEdit> editsToDefinition(EditablePolicy policy, String at) {
    return policy
        .ruleDefinitionPath(id)
        .filter(where -> !where.equals(at) && hasText())
        .map(where -> YamlEdits.between(where, policy.keys(where), keys(policy.keys(where))))
        .orElse(List.of());
  }
}
