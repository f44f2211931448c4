package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.FormField.Branch;
import org.candour.config.form.FormField.Kind;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * The form for one section of a policy: its rule and the fields that the schema defines for it.
 *
 * @param at the section's path, or that of the collection it is being added to
 * @param part the name of its schema definition
 * @param adding whether the section is new
 * @param value its current entries
 */
public record PolicySectionForm(
    EditablePolicy policy,
    PolicyPath at,
    String part,
    boolean adding,
    PolicyNode value,
    List<FormField> fields,
    Optional<RuleForm> rule)
    implements PolicyEditForm {
  /** The field that says whether a question must be answered. */
  public static final String REQUIRED = "required";

  /** For each section that can be written as a single text, the key that the text sets. */
  private static final Map<String, String> SHORTHAND_KEYS = Map.of("chair", "post");

  private static final Set<String> UNSET_KEYWORDS = Set.of("not set", "none");

  /** Creates the form for editing the section at a path. */
  public static PolicySectionForm of(EditablePolicy policy, String at, String part) {
    return form(policy, at, part, false, named(policy.at(at), part));
  }

  /** Creates the form for adding a section to the collection at a path. */
  public static PolicySectionForm adding(EditablePolicy policy, String at, String part) {
    return form(policy, at, part, true, PolicyNode.empty());
  }

  private static PolicySectionForm form(
      EditablePolicy policy, String at, String part, boolean adding, PolicyNode value) {
    FormFieldFactory fieldFactory = FormFieldFactory.of(part);
    boolean fact = part.equals("question") && !adding && !value.has("name");
    boolean ofParent = adding && startsRuledSection(policy, PolicyPath.of(at));
    List<String> ofQuestion =
        fact
            ? FormFieldFactory.of("field keys").all().stream().map(FormField::name).toList()
            : List.of();
    return new PolicySectionForm(
        policy,
        PolicyPath.of(at),
        part,
        adding,
        value,
        fieldFactory.all().stream()
            .filter(formField -> !ofQuestion.contains(formField.name()))
            .toList(),
        Optional.of(
                RuleForm.of(
                    policy,
                    adding ? PolicyPath.ROOT : PolicyPath.of(at),
                    ofParent || (fieldFactory.needsRule() && !SHORTHAND_KEYS.containsKey(part))))
            .filter(ruleForm -> ofParent || fieldFactory.ruled()));
  }

  /** Returns whether the first item of a list also creates the section around it, and its rule. */
  private static boolean startsRuledSection(EditablePolicy policy, PolicyPath list) {
    return !policy.has(list.parent())
        && !list.parent().isRoot()
        && FrameworkSchema.requires(list.parent(), "rule");
  }

  /** Returns the form with the section's rule and one key. Saving it keeps the other keys. */
  PolicySectionForm only(String key) {
    List<FormField> own = fields.stream().filter(field -> field.key().equals(key)).toList();
    return new PolicySectionForm(policy, at, part, adding, value, own, rule);
  }

  /** Returns the section's entries, expanding the single-text shorthand. */
  private static PolicyNode named(PolicyNode section, String part) {
    boolean isPlain = !section.text().isEmpty() && !UNSET_KEYWORDS.contains(section.text());
    return isPlain && SHORTHAND_KEYS.containsKey(part)
        ? PolicyNode.empty().put(SHORTHAND_KEYS.get(part), section)
        : section.orEmpty();
  }

  @Override
  public List<FormField> controls() {
    return new FieldOptions(this).resolve(fields);
  }

  @Override
  public Map<String, List<String>> currentValues() {
    Map<String, List<String>> shown = new LinkedHashMap<>();
    rule.ifPresent(ruleForm -> shown.putAll(ruleForm.currentValues()));
    if (rule.filter(ruleForm -> ruleForm.id().isEmpty()).isPresent()) {
      shown.putAll(DefaultSource.UNDATED);
      shown.put(RuleForm.LEVEL, List.of(RuleDefaults.level(part)));
    }
    if (isQuestion()) {
      shown.put(REQUIRED, List.of(value.has("rule") ? "yes" : "no"));
    }
    currentValues(fields, shown);
    return shown;
  }

  private void currentValues(List<FormField> formFields, Map<String, List<String>> shown) {
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        currentBranch(field, value)
            .ifPresent(branch -> shown.put(field.name(), List.of(branch.key())));
        field.branches().forEach(branch -> currentValues(branch.fields(), shown));
      } else if (!field.kind().isOnSeparatePage() && value.has(field.key())) {
        shown.putAll(FieldValueMapper.fields(field, value.get(field.key())));
      }
    }
  }

  @Override
  public List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    return new SectionFormValidator(this, submission).validate();
  }

  @Override
  public PolicyFormSubmission normalise(PolicyFormSubmission submission) {
    return RuleDefaults.withSentence(this, submission);
  }

  /**
   * Returns the path of the list to add to instead, if the section does not exist yet and consists
   * only of that list. Saving it empty would be an error.
   */
  public Optional<String> firstItemPath() {
    if (adding || policy.has(at) || fields.size() != 1) {
      return Optional.empty();
    }
    return Optional.of(fields.get(0))
        .filter(field -> field.required() && field.kind() == Kind.PARTS)
        .map(field -> at.child(field.key()).text());
  }

  /** Returns whether the section is a question, which is required if it has a rule. */
  public boolean isQuestion() {
    return part.equals("question");
  }

  /** Returns whether the section, as submitted, must have a rule. */
  boolean needsRule(PolicyFormSubmission submission) {
    if (isQuestion()) {
      return submission.text(REQUIRED).equals("yes");
    }
    if (part.equals("chair")) { // A single role can be written without a rule.
      PolicyNode now = value.copy();
      fill(fields, submission, now);
      return !staysShorthand(now);
    }
    return rule.filter(RuleForm::needed).isPresent();
  }

  /** Returns the edit that replaces a section, which may be missing, with its "not set" keyword. */
  public static Optional<YamlEdit> unset(EditablePolicy policy, String at) {
    PolicyPath path = PolicyPath.of(at);
    return unsetKeyword(path)
        .filter(keyword -> policy.at(path.parent()).hasKeys())
        .map(keyword -> policy.layout().editToSet(path, keyword));
  }

  /** Returns the key that the single-text shorthand sets; empty if there is none. */
  String shorthandKey() {
    return SHORTHAND_KEYS.getOrDefault(part, "");
  }

  /** Returns the variant selected in the submission. */
  Optional<Branch> selectedBranch(FormField which, PolicyFormSubmission submission) {
    String submitted = submission.text(which.name());
    return which.branches().stream().filter(branch -> branch.key().equals(submitted)).findFirst();
  }

  /** Returns the variant that the value currently has. The first variant is the default. */
  public static Optional<Branch> currentBranch(FormField which, PolicyNode value) {
    List<Branch> all = which.branches();
    Optional<Branch> selected =
        all.stream().skip(1).filter(branch -> value.has(branch.key())).findFirst();
    return selected.isPresent() || !value.hasKeys() ? selected : Optional.of(all.get(0));
  }

  @Override
  public List<YamlEdit> edits(PolicyFormSubmission submission) {
    PolicyNode now = value.copy();
    fill(fields, submission, now);
    List<YamlEdit> edits = new ArrayList<>();
    NewSourceDocument own = new NewSourceDocument(policy, submission);
    if (isQuestion() && value.has("rule") && submission.text(REQUIRED).equals("no")) {
      now.remove(KeyGroup.REQUIRED_QUESTION.keys());
      edits.addAll(PolicySectionRemoval.keepRuleOf(policy, at));
    } else {
      rule.ifPresent(
          ruleForm -> applyRule(ruleForm.withSubmitted(own.withDocumentKey()), now, edits));
    }
    if (adding) {

      edits.add(added(now));
    } else {
      edits.addAll(0, changed(now));
    }
    if (rule.isPresent() && !edits.isEmpty() && !submission.text(RuleForm.SAYS).isEmpty()) {
      edits.addAll(0, own.edits());
    }
    return edits;
  }

  /** Returns the keyword that can replace the section, such as "not set". */
  public static Optional<String> unsetKeyword(PolicyPath at) {
    return KeySchema.at(at).plain().stream()
        .filter(UNSET_KEYWORDS::contains)
        .findFirst()
        .or(() -> at.endsWith("chair") ? Optional.of("not set") : Optional.empty());
  }

  private List<YamlEdit> changed(PolicyNode now) {
    PolicyNode before = policy.at(at);
    if (!before.exists()) {
      return List.of(setWithParents(at, now));
    }
    return YamlEdits.between(before, staysShorthand(now) ? now.get(shorthandKey()) : now);
  }

  private boolean staysShorthand(PolicyNode now) {
    return now.keys().equals(List.of(shorthandKey())) && policy.at(at).isText();
  }

  private void fill(List<FormField> formFields, PolicyFormSubmission submission, PolicyNode now) {
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        selectedBranch(field, submission).ifPresent(branch -> fill(field, branch, submission, now));
      } else if (!field.kind().isOnSeparatePage()) {
        FieldValueMapper.read(field, submission, value.get(field.key()))
            .ifPresentOrElse(answer -> now.put(field.key(), answer), () -> now.remove(field.key()));
      }
    }
  }

  /** Applies the selected variant and removes the keys of the others. */
  private void fill(
      FormField which, Branch branch, PolicyFormSubmission submission, PolicyNode now) {
    Set<String> selectedKeys = FormFieldFactory.keys(branch.fields());
    which.branches().stream()
        .flatMap(other -> FormFieldFactory.keys(other.fields()).stream())
        .filter(key -> !selectedKeys.contains(key))
        .forEach(now::remove);
    fill(branch.fields(), submission, now);
  }

  private void applyRule(RuleForm ruleForm, PolicyNode now, List<YamlEdit> edits) {
    if (ruleForm.id().isEmpty() && ruleForm.hasText()) {
      now.put("rule", PolicyIdGenerator.rule(RuleDefaults.series(policy, at), policy.rules()));
      now.putAll(ruleForm.writeTo(PolicyNode.empty()));
    } else if (now.has("says")) {
      ruleForm.writeTo(now);
    } else {
      edits.addAll(ruleForm.editsToDefinition(policy, at));
    }
  }

  private YamlEdit added(PolicyNode now) {
    if (startsRuledSection(policy, at)) {
      List<String> ruleKeys = KeyGroup.RULE_DEFINITION.keys();
      return setWithParents(
          at.parent(), now.only(ruleKeys).put(at.key(), List.of(now.copy().remove(ruleKeys))));
    }
    PolicyNode collection = policy.at(at);
    if (FrameworkSchema.at(at).exists() && !FrameworkSchema.isKeyedById(at)) {
      if (collection.isList()) {
        return new YamlEdit.Add(at.text(), Optional.empty(), now);
      }
      return setWithParents(at, collection.isMapping() ? List.of(collection, now) : List.of(now));
    }
    String id =
        PolicyIdGenerator.of(SectionNames.name(now).orElse("new"), IdNamespaces.taken(policy, at));
    return collection.isMapping()
        ? new YamlEdit.Add(at.text(), Optional.of(id), now)
        : setWithParents(at, PolicyNode.empty().put(id, now));
  }

  /** Sets the value at a path, creating any missing parents. */
  private YamlEdit setWithParents(PolicyPath path, Object child) {
    return policy.has(path) || policy.has(path.parent())
        ? policy.layout().editToSet(path, child)
        : setWithParents(path.parent(), PolicyNode.empty().put(path.key(), child));
  }
}
