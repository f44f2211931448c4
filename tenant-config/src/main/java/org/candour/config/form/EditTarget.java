package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.FormField.Kind;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * Where and how a sentence of the policy is edited.
 *
 * @param at the document path
 * @param part the schema definition name; empty if none applies
 * @param focus the single key that the sentence is about; empty if it is about the whole section
 */
public record EditTarget(EditorKind editor, String at, String part, String focus) {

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
    PolicyPath path = PolicyPath.of(at);
    if (InlineTimeLimit.isAt(path)) {
      return form(path.parent(), FormFieldFactory.LIMIT);
    }
    PolicyNode schema = FrameworkSchema.at(path);
    KeySchema key = KeySchema.of(schema);
    return switch (schema.exists() ? key.kind() : Kind.TEXT_ONLY) {
      case TEXT_ONLY -> new EditTarget(EditorKind.TEXT_ONLY, at, "", "");
      case CASES -> new EditTarget(EditorKind.CASES, at, "", "");
      case PARTS -> inCollection(policy, path, key.part().orElseThrow(), rule);
      case PART -> form(path, key.part().orElseThrow());
      default -> forKey(path, key);
    };
  }

  private static EditTarget form(PolicyPath section, String part) {
    return new EditTarget(EditorKind.FORM, section.text(), part, "");
  }

  /** A single key is edited on the form of its section. */
  private static EditTarget forKey(PolicyPath at, KeySchema schema) {
    PolicyPath section = at.parent();
    Optional<String> part =
        section.isRoot() ? Optional.of("framework") : KeySchema.at(section).part();
    if (part.isEmpty()) {
      return new EditTarget(EditorKind.WORD, at.text(), "", "");
    }
    if (section.isRoot() && schema.kind() == Kind.LABELS) {
      return new EditTarget(EditorKind.LIST, at.text(), "", "");
    }
    return new EditTarget(EditorKind.FORM, section.text(), part.get(), at.key());
  }

  /**
   * Finds the sections that carry the rule. For {@code asks}, also looks under {@code must
   * contain}.
   */
  private static List<PolicyPath> carrying(EditablePolicy policy, PolicyPath at, String rule) {
    List<PolicyPath> all = policy.pathsWithRule(rule);
    List<PolicyPath> inside = all.stream().filter(path -> path.isWithin(at)).toList();
    if (!inside.isEmpty()) {
      return inside;
    }
    if (at.parent().isRoot()) {
      return policy.ruleDefinitionPath(rule).stream().toList();
    }
    PolicyPath contents = at.parent().child("must contain");
    return at.endsWith("asks")
        ? all.stream().filter(path -> path.isWithin(contents)).toList()
        : List.of();
  }

  /** Targets the only member of a collection that carries the rule, otherwise the list. */
  private static EditTarget inCollection(
      EditablePolicy policy, PolicyPath at, String part, String rule) {
    EditTarget list = new EditTarget(EditorKind.LIST, at.text(), part, "");
    List<PolicyPath> carrying = rule.isEmpty() ? List.of() : carrying(policy, at, rule);
    if (carrying.size() == 1) {
      PolicyPath member = carrying.get(0);
      return KeySchema.at(member).part().map(name -> form(member, name)).orElse(list);
    }
    boolean inline = at.endsWith("limits") && isInlineLimitOnly(policy.at(at.parent()), rule);
    return inline ? form(at.parent(), FormFieldFactory.LIMIT) : list;
  }

  /**
   * Returns whether only the inline limit can be meant, because there is no list of limits or each
   * listed limit has its own rule.
   */
  private static boolean isInlineLimitOnly(PolicyNode step, String rule) {
    boolean inline =
        step.keys().stream()
            .anyMatch(
                key ->
                    KeyGroup.TIME_LIMIT_SHAPES.contains(key)
                        && !KeyGroup.WEEKDAY_LIMITS.contains(key));
    boolean othersHaveOwnRules =
        step.get("rule").is(rule)
            && step.items("limits").stream().allMatch(limit -> limit.has("rule"));
    return inline && (!step.has("limits") || othersHaveOwnRules);
  }

  /**
   * Returns the path of the section to delete when the sentence is removed. Empty if the sentence
   * covers only one aspect of a section, or several sections; those are edited in the form or the
   * list.
   */
  public static Optional<String> removablePath(
      EditablePolicy policy, PolicyClause clause, PolicyStatement statement) {
    String rule = clause.rule().id().value();
    EditTarget target = of(policy, statement.at(), rule);
    Optional<String> whole =
        target.part.equals(FormFieldFactory.LIMIT)
            ? target
                .inlineLimitPath(policy) // Only the limit is removed; the step remains.
                .filter(path -> policy.at(target.at).get("rule").is(rule))
            : Optional.of(target.at)
                .filter(path -> target.editor == EditorKind.FORM && target.focus.isEmpty())
                .filter(
                    path -> !path.matches(COMPOSITE_SECTIONS) && policy.isCollectionMember(path));
    return whole.filter(
        at ->
            clause.statements().stream()
                .filter(other -> other.at().equals(statement.at()) && mentions(policy, at, other))
                .findFirst() // Later sentences only add detail to the first.
                .filter(statement::equals)
                .isPresent());
  }

  /** Returns whether the sentence mentions the section by name; true if it has no name. */
  private static boolean mentions(EditablePolicy policy, String at, PolicyStatement statement) {
    return SectionNames.title(policy.at(at))
        .map(
            name ->
                statement.topic().equals(name)
                    || statement.lines().anyMatch(line -> line.contains(name)))
        .orElse(true);
  }

  /** Returns the path that identifies this target without a rule, if it is a step's own limit. */
  public Optional<String> inlineLimitPath(EditablePolicy policy) {
    return part.equals(FormFieldFactory.LIMIT)
        ? InlineTimeLimit.pathIn(policy, PolicyPath.of(at)).map(PolicyPath::text)
        : Optional.empty();
  }

  /** Returns whether there is a form, so that the user need not edit YAML. */
  public boolean hasForm() {
    return editor != EditorKind.TEXT_ONLY;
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
    PolicyPath missing = PolicyPath.of(at).child(key);
    return !key.isEmpty() && KeySchema.at(missing).part().isPresent() ? missing.text() : at;
  }
}
