package org.candour.config.form;

import java.util.List;
import java.util.Optional;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.FormField.Kind;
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

  /** The schema definition that has only a rule's keys. */
  private static final String RULE = "rule";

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
    /** No generated form. It is changed in a builder or as text. */
    ELSEWHERE
  }

  /**
   * Resolves the target for a sentence from its source path and rule. If several sections match,
   * the target is their list.
   */
  public static EditTarget of(EditablePolicy policy, String at, String rule) {
    PolicyPath path = PolicyPath.of(at);
    if (KeyGroup.RULE_DEFINITION.contains(path.key()) && policy.ruleAt(path.parent()).isPresent()) {
      return new EditTarget(EditorKind.FORM, path.parent().text(), RULE, path.key());
    }
    PolicyNode schema = FrameworkSchema.at(path);
    KeySchema key = KeySchema.of(schema);
    if (key.kind() == Kind.PARTS && !rule.isEmpty()) {
      return inCollection(policy, path, rule);
    }
    if (!schema.exists() || PolicySetting.containing(path).isEmpty()) {
      return elsewhere(path);
    }
    return switch (key.kind()) {
      case TEXT_ONLY -> elsewhere(path);
      case CASES -> new EditTarget(EditorKind.CASES, at, "", "");
      case PARTS -> new EditTarget(EditorKind.LIST, at, key.part().orElseThrow(), "");
      case PART -> section(path);
      default -> forKey(path, key);
    };
  }

  /** Returns the form of the section at a path or, if that is a collection, of one member. */
  public static EditTarget section(PolicyPath at) {
    if (PolicySetting.containing(at).isEmpty()) {
      return elsewhere(at);
    }
    Optional<String> part = KeySchema.at(at).part();
    return new EditTarget(
        part.isPresent() ? EditorKind.FORM : EditorKind.WORD, at.text(), part.orElse(""), "");
  }

  private static EditTarget elsewhere(PolicyPath at) {
    return new EditTarget(EditorKind.ELSEWHERE, at.text(), "", "");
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

  /** Finds the sections at a path that carry the rule, or else the section that defines it. */
  private static List<PolicyPath> carrying(EditablePolicy policy, PolicyPath at, String rule) {
    List<PolicyPath> inside =
        policy.pathsWithRule(rule).stream().filter(path -> path.isWithin(at)).toList();
    return inside.isEmpty() && at.parent().isRoot()
        ? policy.ruleDefinitionPath(rule).stream().toList()
        : inside;
  }

  /** Targets the only member of a collection that carries the rule, otherwise the list. */
  private static EditTarget inCollection(EditablePolicy policy, PolicyPath at, String rule) {
    List<PolicyPath> carrying = carrying(policy, at, rule);
    if (carrying.size() == 1) {
      return section(carrying.get(0));
    }
    // A time limit without a rule of its own is the step's deadline, which its builder sets.
    return carrying.isEmpty() && at.endsWith("limits") ? elsewhere(at) : of(policy, at.text(), "");
  }

  /** Returns whether the form has the focused key alone, because a builder owns the rest. */
  public boolean isOneKey() {
    return !focus.isEmpty()
        && (part.equals(RULE) || PolicySetting.containing(PolicyPath.of(at)).isEmpty());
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
