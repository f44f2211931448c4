package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.FormField.Kind;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;

/**
 * Where and how a sentence of the policy is edited.
 *
 * @param at the document path
 * @param part the schema definition name; empty if none applies
 * @param focus the single key that the sentence is about; empty if it is about the whole section
 */
public record EditTarget(EditorKind look, String at, String part, String focus) {
  /** The keys that indicate an inline time limit in a step. */
  private static final List<String> LIMITS =
      List.of(
          "within",
          "by",
          "between",
          "not before",
          "at least",
          "not within",
          "not between",
          "every",
          "earliest of",
          "set by case");

  /** Matches sections that hold more than their own sentence says: posts and escalation levels. */
  private static final String COMPOSITE_SECTIONS = "posts\\..*|.*\\.rungs\\[\\d+]";

  /** The kind of editor. */
  public enum EditorKind {
    /** The form for one section. */
    FORM,
    /** A list to choose from or add to. */
    LIST,
    /** The condition form. */
    CASES,
    /** A single named text, such as a shared name. */
    WORD,
    /** No form; it can only be edited as YAML. */
    TEXT_ONLY
  }

  /**
   * Resolves the target for a sentence from its source path and rule. If several sections match,
   * the target is their list.
   */
  public static EditTarget of(EditablePolicy policy, String at, String rule) {
    if (InlineTimeLimit.isAt(at)) {
      return new EditTarget(
          EditorKind.FORM, EditablePolicy.parentPath(at), FormFieldFactory.LIMIT, "");
    }
    Optional<Map<?, ?>> schema = SchemaNavigator.published().at(at);
    if (schema.isEmpty()) {
      return new EditTarget(EditorKind.TEXT_ONLY, at, "", "");
    }
    KeySchema keySchema = KeySchema.of(SchemaNavigator.published(), schema.get());
    if (keySchema.kind() == Kind.CASES) {
      return new EditTarget(EditorKind.CASES, at, "", "");
    }
    if (keySchema.kind() == Kind.PARTS) {
      return inCollection(policy, at, keySchema.part().orElseThrow(), rule);
    }
    if (keySchema.kind() == Kind.PART) {
      return new EditTarget(EditorKind.FORM, at, keySchema.part().orElseThrow(), "");
    }
    return forKey(at, keySchema);
  }

  /** A single key is edited on the form of its section. */
  private static EditTarget forKey(String at, KeySchema schema) {
    String above = EditablePolicy.parentPath(at);
    Optional<String> part = above.isEmpty() ? Optional.of("framework") : partAt(above);
    if (schema.kind() == Kind.TEXT_ONLY) {
      return new EditTarget(EditorKind.TEXT_ONLY, at, "", "");
    }
    if (part.isEmpty()) {
      return new EditTarget(EditorKind.WORD, at, "", "");
    }
    if (above.isEmpty() && schema.kind() == Kind.LABELS) {
      return new EditTarget(EditorKind.LIST, at, "", "");
    }
    return new EditTarget(EditorKind.FORM, above, part.get(), EditablePolicy.lastSegment(at));
  }

  private static Optional<String> partAt(String at) {
    return SchemaNavigator.published()
        .at(at)
        .map(schema -> KeySchema.of(SchemaNavigator.published(), schema))
        .flatMap(KeySchema::part);
  }

  /**
   * Finds the sections that carry the rule. For {@code asks}, also looks under {@code must
   * contain}.
   */
  private static List<String> carrying(EditablePolicy policy, String at, String rule) {
    List<String> paths = policy.pathsWithRule(rule, at);
    if (!paths.isEmpty()) {
      return paths;
    }
    String above = EditablePolicy.parentPath(at);
    if (above.isEmpty()) {
      return policy.ruleDefinitionPath(rule).stream().toList();
    }
    return EditablePolicy.lastSegment(at).equals("asks")
        ? policy.pathsWithRule(rule, EditablePolicy.childPath(above, "must contain"))
        : List.of();
  }

  /** Targets the only member of a collection that carries the rule, otherwise the list. */
  private static EditTarget inCollection(
      EditablePolicy policy, String at, String part, String rule) {
    List<String> carrying = rule.isEmpty() ? List.of() : carrying(policy, at, rule);
    if (carrying.size() == 1) {
      String path = carrying.get(0);
      return partAt(path)
          .map(definitionName -> new EditTarget(EditorKind.FORM, path, definitionName, ""))
          .orElse(new EditTarget(EditorKind.LIST, at, part, ""));
    }
    String above = EditablePolicy.parentPath(at);
    boolean own =
        EditablePolicy.lastSegment(at).equals("limits")
            && LIMITS.stream().anyMatch(policy.keys(above)::containsKey)
            && isInlineLimitOnly(policy, at, rule);
    return own
        ? new EditTarget(EditorKind.FORM, above, FormFieldFactory.LIMIT, "")
        : new EditTarget(EditorKind.LIST, at, part, "");
  }

  /**
   * Returns whether only the inline limit can be meant, because there is no list of limits or each
   * listed limit has its own rule.
   */
  private static boolean isInlineLimitOnly(EditablePolicy policy, String limits, String rule) {
    return policy
        .layout()
        .value(limits)
        .map(
            all ->
                rule.equals(policy.keys(EditablePolicy.parentPath(limits)).get("rule"))
                    && (all instanceof List<?> several ? several : List.of(all))
                        .stream()
                            .allMatch(
                                limit ->
                                    limit instanceof Map<?, ?> limitKeys
                                        && limitKeys.containsKey("rule")))
        .orElse(true);
  }

  /**
   * Returns the path of the section to delete when the sentence is removed. Empty if the sentence
   * covers only one aspect of a section, or several sections; those are edited in the form or the
   * list.
   */
  public static Optional<String> removablePath(
      EditablePolicy policy, PolicyClause clause, PolicyStatement policyStatement) {
    String rule = clause.rule().id().value();
    EditTarget target = of(policy, policyStatement.at(), rule);
    Optional<String> whole =
        target.part.equals(FormFieldFactory.LIMIT)
            ? InlineTimeLimit.pathIn(
                    policy, target.at) // Only the limit is removed; the step remains.
                .filter(path -> rule.equals(policy.keys(target.at).get("rule")))
            : Optional.of(target.at)
                .filter(path -> target.look == EditorKind.FORM && target.focus.isEmpty())
                .filter(
                    path -> !path.matches(COMPOSITE_SECTIONS) && policy.isCollectionMember(path));
    return whole.filter(
        at ->
            clause.statements().stream()
                .filter(
                    otherPolicyStatement ->
                        otherPolicyStatement.at().equals(policyStatement.at())
                            && mentions(policy, at, otherPolicyStatement))
                .findFirst() // Later sentences only add detail to the first.
                .filter(policyStatement::equals)
                .isPresent());
  }

  /** Returns whether the sentence mentions the section by name; true if it has no name. */
  private static boolean mentions(
      EditablePolicy policy, String at, PolicyStatement policyStatement) {
    return policy
        .layout()
        .value(at)
        .flatMap(ReferenceOptions::title)
        .map(
            name ->
                policyStatement.topic().equals(name)
                    || policyStatement.lines().anyMatch(line -> line.contains(name)))
        .orElse(true);
  }

  /** Returns the path that identifies this target without a rule, if it is a step's own limit. */
  public Optional<String> inlineLimitPath(EditablePolicy policy) {
    return part.equals(FormFieldFactory.LIMIT)
        ? InlineTimeLimit.pathIn(policy, at)
        : Optional.empty();
  }

  /** Returns whether there is a form, so that the user need not edit YAML. */
  public boolean hasForm() {
    return look != EditorKind.TEXT_ONLY;
  }

  /** Returns the path whose form fixes an error. A missing part has a form of its own. */
  public static String pathToFix(FrameworkError error) {
    String at = error.location().path();
    String key =
        switch (error.kind()) {
          case QUORUM_NOT_SAID -> "quorum";
          case MISSING, NO_PARTS -> error.arguments().get(0);
          default -> "";
        };
    String missing = EditablePolicy.childPath(at, key);
    return !key.isEmpty() && partAt(missing).isPresent() ? missing : at;
  }
}
