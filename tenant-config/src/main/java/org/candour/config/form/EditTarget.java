package org.candour.config.form;

import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  public static EditTarget of(EditablePolicy text, String at, String rule) {
    if (InlineTimeLimit.isAt(at)) {
      return new EditTarget(
          EditorKind.FORM, EditablePolicy.parentPath(at), FormFieldFactory.LIMIT, "");
    }
    Optional<Map<?, ?>> schema = SchemaNavigator.published().at(at);
    if (schema.isEmpty()) {
      return new EditTarget(EditorKind.TEXT_ONLY, at, "", "");
    }
    KeySchema takes = KeySchema.of(SchemaNavigator.published(), schema.get());
    if (takes.kind() == Kind.CASES) {
      return new EditTarget(EditorKind.CASES, at, "", "");
    }
    if (takes.kind() == Kind.PARTS) {
      return inCollection(text, at, takes.part().orElseThrow(), rule);
    }
    if (takes.kind() == Kind.PART) {
      return new EditTarget(EditorKind.FORM, at, takes.part().orElseThrow(), "");
    }
    return forKey(at, takes);
  }

  /** A single key is edited on the form of its section. */
  private static EditTarget forKey(String at, KeySchema takes) {
    String above = EditablePolicy.parentPath(at);
    Optional<String> part = above.isEmpty() ? Optional.of("framework") : partAt(above);
    if (takes.kind() == Kind.TEXT_ONLY) {
      return new EditTarget(EditorKind.TEXT_ONLY, at, "", "");
    }
    if (part.isEmpty()) {
      return new EditTarget(EditorKind.WORD, at, "", "");
    }
    if (above.isEmpty() && takes.kind() == Kind.LABELS) {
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
  private static List<String> carrying(EditablePolicy text, String at, String rule) {
    List<String> paths = text.pathsWithRule(rule, at);
    if (!paths.isEmpty()) {
      return paths;
    }
    String above = EditablePolicy.parentPath(at);
    if (above.isEmpty()) {
      return text.ruleDefinitionPath(rule).stream().toList();
    }
    return EditablePolicy.lastSegment(at).equals("asks")
        ? text.pathsWithRule(rule, EditablePolicy.childPath(above, "must contain"))
        : List.of();
  }

  /** Targets the only member of a collection that carries the rule, otherwise the list. */
  private static EditTarget inCollection(EditablePolicy text, String at, String part, String rule) {
    List<String> carrying = rule.isEmpty() ? List.of() : carrying(text, at, rule);
    if (carrying.size() == 1) {
      String path = carrying.get(0);
      return partAt(path)
          .map(definitionName -> new EditTarget(EditorKind.FORM, path, definitionName, ""))
          .orElse(new EditTarget(EditorKind.LIST, at, part, ""));
    }
    String above = EditablePolicy.parentPath(at);
    boolean own =
        EditablePolicy.lastSegment(at).equals("limits")
            && LIMITS.stream().anyMatch(text.keys(above)::containsKey)
            && isInlineLimitOnly(text, at, rule);
    return own
        ? new EditTarget(EditorKind.FORM, above, FormFieldFactory.LIMIT, "")
        : new EditTarget(EditorKind.LIST, at, part, "");
  }

  /**
   * Returns whether only the inline limit can be meant, because there is no list of limits or each
   * listed limit has its own rule.
   */
  private static boolean isInlineLimitOnly(EditablePolicy text, String limits, String rule) {
    return text.layout()
        .value(limits)
        .map(
            all ->
                rule.equals(text.keys(EditablePolicy.parentPath(limits)).get("rule"))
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
      EditablePolicy text, PolicyClause clause, PolicyStatement policyStatement) {
    String rule = clause.rule().id().value();
    EditTarget spot = of(text, policyStatement.at(), rule);
    Optional<String> whole =
        spot.part.equals(FormFieldFactory.LIMIT)
            ? InlineTimeLimit.pathIn(text, spot.at) // Only the limit is removed; the step remains.
                .filter(path -> rule.equals(text.keys(spot.at).get("rule")))
            : Optional.of(spot.at)
                .filter(path -> spot.look == EditorKind.FORM && spot.focus.isEmpty())
                .filter(path -> !path.matches(COMPOSITE_SECTIONS) && text.isCollectionMember(path));
    return whole.filter(
        at ->
            clause.statements().stream()
                .filter(
                    otherPolicyStatement ->
                        otherPolicyStatement.at().equals(policyStatement.at())
                            && mentions(text, at, otherPolicyStatement))
                .findFirst() // Later sentences only add detail to the first.
                .filter(policyStatement::equals)
                .isPresent());
  }

  /** Returns whether the sentence mentions the section by name; true if it has no name. */
  private static boolean mentions(EditablePolicy text, String at, PolicyStatement policyStatement) {
    return text.layout()
        .value(at)
        .flatMap(ReferenceOptions::title)
        .map(
            name ->
                policyStatement.topic().equals(name)
                    || policyStatement.lines().anyMatch(line -> line.contains(name)))
        .orElse(true);
  }

  /** Returns whether there is a form, so that the user need not edit YAML. */
  public boolean hasForm() {
    return look != EditorKind.TEXT_ONLY;
  }
}
