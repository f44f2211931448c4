package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The form fields for the rule behind a section: what the partnership's document says, and where.
 * Several sections may share a rule; it is defined in one of them, and its wording is edited there.
 *
 * @param id the rule id; empty if the section has no rule yet
 * @param needed whether the section requires a rule
 * @param others the number of other sections that share it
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
    int others) {
  public static final String SAYS = "rule-says";
  public static final String DOCUMENT = "rule-document";
  public static final String SECTION = "rule-section";
  public static final String LEVEL = "rule-level";
  public static final String ASSUMED = "rule-assumed";
  public static final String ASIDE = "rule-aside";

  private static final String RULE = "rule";

  public RuleForm {
    setAside = List.copyOf(setAside);
  }

  /** Loads the current rule of a section. */
  static RuleForm of(EditablePolicy policy, PolicyPath at, boolean needed) {
    PolicyNode own = policy.at(at);
    String id = own.text(RULE);
    List<PolicyNode> carrying =
        id.isEmpty() ? List.of() : policy.pathsWithRule(id).stream().map(policy::at).toList();
    PolicyNode stated =
        own.has("says") && !id.isEmpty()
            ? own
            : carrying.stream()
                .filter(section -> section.has("says"))
                .findFirst()
                .orElse(PolicyNode.MISSING);
    String cites = stated.text("cites");
    int comma = cites.indexOf(',');
    return new RuleForm(
        id,
        stated.text("says"),
        comma < 0 ? cites : cites.substring(0, comma),
        comma < 0 ? "" : cites.substring(comma + 1).strip(),
        stated.text("level"),
        stated.text("assumed"),
        stated.texts("set aside by"),
        needed,
        Math.max(0, carrying.size() - 1));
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
        others);
  }

  /** Validates the required fields. */
  List<PolicyFieldError> validate() {
    if (!needed && message.isEmpty() && id.isEmpty()) {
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
  PolicyNode writeTo(PolicyNode node) {
    node.set("says", message)
        .set("cites", section.isEmpty() ? document : document + ", " + section)
        .set("level", level)
        .set("assumed", assumed);
    if (setAside.isEmpty() || !setAside.equals(node.texts("set aside by"))) {
      node.set("set aside by", setAside);
    }
    return node;
  }

  /** Returns the edits to the rule's definition, if that is in another section. */
  List<YamlEdit> editsToDefinition(EditablePolicy policy, PolicyPath at) {
    return policy
        .ruleDefinitionPath(id)
        .filter(where -> !where.equals(at) && hasText())
        .map(where -> YamlEdits.between(policy.at(where), writeTo(policy.at(where))))
        .orElse(List.of());
  }
}
