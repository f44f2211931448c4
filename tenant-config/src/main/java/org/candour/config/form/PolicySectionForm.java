package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.FormField.Branch;
import org.candour.config.form.FormField.Kind;
import org.candour.domain.criteria.CaseSubject;

/**
 * The form for one section of a policy: its rule and the fields that the schema defines for it.
 *
 * @param at the section's path, or that of the collection it is being added to
 * @param part the name of its schema definition
 * @param adding whether the section is new
 * @param value its current entries
 */
public record PolicySectionForm(
    EditablePolicy text,
    String at,
    String part,
    boolean adding,
    Map<String, Object> value,
    List<FormField> blanks,
    Optional<RuleForm> rule)
    implements PolicyEditForm {
  /** The field that says whether a question must be answered. */
  public static final String REQUIRED = "required";

  /** For each section that can be written as a single text, the key that the text sets. */
  private static final Map<String, String> SHORTHAND_KEYS =
      Map.of("option", "name", "what a step must contain", "name", "chair", "post");

  private static final Set<String> UNSET_KEYWORDS = Set.of("not set", "none");

  /** Creates the form for editing the section at a path. */
  public static PolicySectionForm of(EditablePolicy policy, String at, String part) {
    return form(policy, at, part, false, named(policy, at, part));
  }

  /** Creates the form for adding a section to the collection at a path. */
  public static PolicySectionForm adding(EditablePolicy policy, String at, String part) {
    return form(policy, at, part, true, Map.of());
  }

  private static PolicySectionForm form(
      EditablePolicy policy, String at, String part, boolean adding, Map<String, Object> value) {
    FormFieldFactory fieldFactory = FormFieldFactory.of(part);
    boolean fact = part.equals("question") && !adding && !value.containsKey("name");
    List<String> ofQuestion =
        fact
            ? FormFieldFactory.of("field keys").all().stream().map(FormField::name).toList()
            : List.of();
    return new PolicySectionForm(
        policy,
        at,
        part,
        adding,
        value,
        fieldFactory.all().stream()
            .filter(formField -> !ofQuestion.contains(formField.name()))
            .filter(
                formField ->
                    !at.isEmpty()
                        || formField.kind()
                            != Kind.LABELS) // At the root these are edited as separate lists.
            .toList(),
        Optional.of(
                RuleForm.of(
                    policy,
                    adding ? "" : at,
                    fieldFactory.needsRule() && !SHORTHAND_KEYS.containsKey(part)))
            .filter(ruleForm -> fieldFactory.ruled() || part.equals(FormFieldFactory.LIMIT)));
  }

  /** Returns the section's entries, expanding the single-text shorthand. */
  private static Map<String, Object> named(EditablePolicy policy, String at, String part) {
    Object value = policy.layout().value(at).orElse("");
    boolean isPlain =
        value instanceof String shorthand
            && !shorthand.isEmpty()
            && !UNSET_KEYWORDS.contains(shorthand);
    return isPlain && SHORTHAND_KEYS.containsKey(part)
        ? Map.of(SHORTHAND_KEYS.get(part), value)
        : policy.keys(at);
  }

  @Override
  public Map<String, List<String>> currentValues() {
    Map<String, List<String>> shown = new LinkedHashMap<>();
    rule.ifPresent(ruleForm -> shown.putAll(ruleForm.currentValues()));
    if (rule.filter(ruleForm -> ruleForm.id().isEmpty()).isPresent()) {
      shown.putAll(RuleDefaults.source(text, at));
      shown.put(RuleForm.LEVEL, List.of(RuleDefaults.level(part)));
    }
    if (isQuestion()) {
      shown.put(REQUIRED, List.of(value.containsKey("rule") ? "yes" : "no"));
    }
    currentValues(blanks, shown);
    return QuorumInputMapper.toFormValues(this, shown);
  }

  private void currentValues(List<FormField> formFields, Map<String, List<String>> shown) {
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        currentBranch(field, value)
            .ifPresent(branch -> shown.put(field.name(), List.of(branch.key())));
        field.branches().stream()
            .filter(
                branch ->
                    !DueDateVariants.isVariant(branch)
                        || !value.containsKey("by")
                        || DueDateVariants.matches(branch, value))
            .forEach(branch -> currentValues(branch.blanks(), shown));
      } else if (!field.kind().isOnSeparatePage() && value.containsKey(field.key())) {
        shown.putAll(FieldValueMapper.fields(field, value.get(field.key())));
      }
    }
  }

  @Override
  public List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    PolicyFormSubmission policyFormSubmission = QuorumInputMapper.toPolicyValues(this, submission);
    List<PolicyFieldError> errors =
        new ArrayList<>(new SectionFormValidator(this, policyFormSubmission).validate());
    errors.addAll(QuorumInputMapper.validate(this, policyFormSubmission));
    return errors;
  }

  @Override
  public PolicyFormSubmission normalise(PolicyFormSubmission submission) {
    PolicyFormSubmission policyFormSubmission = QuorumInputMapper.toPolicyValues(this, submission);
    return RuleDefaults.withSentence(
        this,
        validate(policyFormSubmission).isEmpty()
            ? policyFormSubmission
            : FieldValidator.normalise(this, policyFormSubmission));
  }

  /**
   * Returns the path of the list to add to instead, if the section does not exist yet and consists
   * only of that list. Saving it empty would be an error.
   */
  public Optional<String> firstItemPath() {
    if (adding || text.layout().has(at) || blanks.size() != 1) {
      return Optional.empty();
    }
    return Optional.of(blanks.get(0))
        .filter(field -> field.needed() && field.kind() == Kind.PARTS)
        .map(field -> EditablePolicy.childPath(at, field.key()));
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
      Map<String, Object> now = new LinkedHashMap<>(value);
      fill(blanks, submission, now);
      return !now.keySet().equals(Set.of(shorthandKey()))
          || !(text.layout().value(at).orElse(now) instanceof String);
    }
    return rule.filter(RuleForm::needed).isPresent();
  }

  /** Returns the edit that replaces a section, which may be missing, with its "not set" keyword. */
  public static Optional<YamlEdit> unset(EditablePolicy policy, String at) {
    String parent = EditablePolicy.parentPath(at);
    return unsetKeyword(at)
        .filter(keyword -> !policy.keys(parent).isEmpty())
        .map(
            keyword ->
                policy.layout().has(at)
                    ? new YamlEdit.Put(at, keyword)
                    : new YamlEdit.Add(
                        parent, Optional.of(EditablePolicy.lastSegment(at)), keyword));
  }

  /** Adds the parts that a new section must have but that its form does not ask for. */
  private void addRequiredParts(Map<String, Object> now) {
    if (part.equals("body")) {
      List.of("chair", "quorum", "decides by").forEach(key -> now.putIfAbsent(key, "not set"));
    } else if (part.equals("review") && now.get("rule") instanceof String id) {
      Map<String, Object> referral = new LinkedHashMap<>(Map.of("rule", id));
      List<String> subject =
          text.keys("facts").keySet().stream().filter(CaseSubject::identifies).toList();
      if (!subject.isEmpty() && !"yes".equals(now.get("matter"))) {
        referral.put("facts", subject);
      }
      now.putIfAbsent("referral", referral);
    } else if (part.equals("option")) {
      OptionRestriction.inherit(text.keys(at).values(), now);
    }
  }

  /** Returns the path to delete to remove the whole section; empty if it cannot be removed. */
  public Optional<String> removable() {
    if (adding) {
      return Optional.empty();
    }
    return part.equals(FormFieldFactory.LIMIT)
        ? InlineTimeLimit.pathIn(text, at)
        : Optional.of(at).filter(text::isCollectionMember);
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
  public static Optional<Branch> currentBranch(FormField which, Map<?, ?> value) {
    List<Branch> all = which.branches();
    Optional<Branch> told =
        all.stream().skip(1).filter(branch -> DueDateVariants.matches(branch, value)).findFirst();
    return told.isPresent() || value.isEmpty() ? told : Optional.of(all.get(0));
  }

  @Override
  public List<YamlEdit> edits(PolicyFormSubmission typed) {
    PolicyFormSubmission submission = QuorumInputMapper.toPolicyValues(this, typed);
    Map<String, Object> now = new LinkedHashMap<>(value);
    fill(blanks, submission, now);
    List<YamlEdit> edits = new ArrayList<>();
    NewSourceDocument own = new NewSourceDocument(text, submission);
    if (isQuestion() && value.containsKey("rule") && submission.text(REQUIRED).equals("no")) {
      now.keySet().removeAll(PolicySectionRemoval.RULE_DEFINITION_KEYS);
      now.keySet()
          .removeAll(Set.of("also carries", "must be", "unless answered", "newly required"));
      edits.addAll(PolicySectionRemoval.keepRuleOf(text, at));
    } else {
      rule.ifPresent(
          ruleForm ->
              applyRule(ruleForm.withSubmitted(own.withDocumentKey()), submission, now, edits));
    }
    if (adding) {
      addRequiredParts(now);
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
  public static Optional<String> unsetKeyword(String at) {
    return SchemaNavigator.published()
        .at(at)
        .flatMap(
            schema ->
                KeySchema.of(SchemaNavigator.published(), schema).plain().stream()
                    .filter(UNSET_KEYWORDS::contains)
                    .findFirst())
        .or(() -> at.endsWith(".chair") ? Optional.of("not set") : Optional.empty());
  }

  private List<YamlEdit> changed(Map<String, Object> now) {
    Optional<Object> before = text.layout().value(at);
    if (before.isEmpty()) {
      return List.of(addWithParents(at, now));
    }
    String alone = shorthandKey();
    boolean isPlain = before.get() instanceof String && now.keySet().equals(Set.of(alone));
    return YamlEdits.between(at, before.get(), isPlain ? now.getOrDefault(alone, "") : now);
  }

  private void fill(
      List<FormField> formFields, PolicyFormSubmission submission, Map<String, Object> now) {
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        selectedBranch(field, submission).ifPresent(branch -> fill(field, branch, submission, now));
      } else if (!field.kind().isOnSeparatePage()) {
        FieldValueMapper.read(field, submission, Optional.ofNullable(value.get(field.key())))
            .ifPresentOrElse(answer -> now.put(field.key(), answer), () -> now.remove(field.key()));
      }
    }
  }

  /** Applies the selected variant and removes the keys of the others. */
  private void fill(
      FormField which, Branch branch, PolicyFormSubmission submission, Map<String, Object> now) {
    Set<String> selectedKeys = FormFieldFactory.keys(branch.blanks());
    which.branches().stream()
        .flatMap(other -> FormFieldFactory.keys(other.blanks()).stream())
        .filter(key -> !selectedKeys.contains(key))
        .forEach(now::remove);
    fill(branch.blanks(), submission, now);
  }

  private void applyRule(
      RuleForm ruleForm,
      PolicyFormSubmission submission,
      Map<String, Object> now,
      List<YamlEdit> edits) {
    String same = submission.text(RuleForm.SAME);
    if (!same.isEmpty()) {
      now.put("rule", same);
    } else if (ruleForm.id().isEmpty() && ruleForm.hasText()) {
      now.put("rule", PolicyIdGenerator.rule(RuleDefaults.series(text, at), text.rules()));
      now.putAll(ruleForm.keys(Map.of()));
    } else if (now.containsKey("says")) {
      Map<String, Object> keys = ruleForm.keys(now);
      now.clear();
      now.putAll(keys);
      if (!ruleForm.twin().isEmpty() && !submission.text(RuleForm.NUMBER).isEmpty()) {
        now.put("rule", PolicyIdGenerator.rule(ruleForm.id(), text.rules()));
      }
    } else {
      edits.addAll(ruleForm.editsToDefinition(text, at));
    }
  }

  private YamlEdit added(Map<String, Object> now) {
    Object into = text.layout().value(at).orElse("");
    boolean listed = SchemaNavigator.published().at(at).map(schema -> !named(schema)).orElse(false);
    if (listed) {
      return into instanceof List<?>
          ? new YamlEdit.Add(at, Optional.empty(), now)
          : into instanceof Map<?, ?> one
              ? new YamlEdit.Put(at, List.of(one, now))
              : into(List.of(now));
    }
    String id =
        PolicyIdGenerator.of(
            ReferenceOptions.name(now).orElse("new"), IdNamespaces.taken(text, at));
    return into instanceof Map<?, ?>
        ? new YamlEdit.Add(at, Optional.of(id), now)
        : into(Map.of(id, now));
  }

  private YamlEdit into(Object all) {
    return text.layout().has(at) ? new YamlEdit.Put(at, all) : addWithParents(at, all);
  }

  /** Adds a value at a new path, creating any missing parents. */
  private YamlEdit addWithParents(String path, Object value) {
    String above = EditablePolicy.parentPath(path);
    return above.isEmpty() || text.layout().has(above)
        ? new YamlEdit.Add(above, Optional.of(EditablePolicy.lastSegment(path)), value)
        : addWithParents(above, newParent(above, EditablePolicy.lastSegment(path), value));
  }

  /** A parent that must have a rule shares the rule of the nearest section above it. */
  private Map<String, Object> newParent(String path, String key, Object value) {
    Map<String, Object> parent = new LinkedHashMap<>();
    if (SchemaNavigator.published().requires(path, "rule")) {
      Stream.iterate(path, above -> !above.isEmpty(), EditablePolicy::parentPath)
          .map(above -> text.keys(above).get("rule"))
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresent(id -> parent.put("rule", id));
    }
    parent.put(key, value);
    return parent;
  }

  private static boolean named(Map<?, ?> schema) {
    return schema.containsKey("additionalProperties");
  }
}
