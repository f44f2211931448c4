package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.form.FormField.Kind;

/** Validates a submission of a policy section's form. */
record SectionFormValidator(PolicySectionForm form, PolicyFormSubmission sent) {
  static final String NO_NAME = "Enter a name that contains letters";

  private static final Set<String> NAME_KEYS =
      Set.of("name", "duty", "decision", "endorsement", "task");

  /**
   * Returns errors for missing values and options that were not offered and, on the other fields,
   * for values that would make the policy invalid.
   */
  List<PolicyFieldError> validate() {
    List<PolicyFieldError> errors = new ArrayList<>();
    form.rule()
        .map(ruleForm -> ruleForm.withSubmitted(sent).validate(sent))
        .ifPresent(errors::addAll);
    validate(form.blanks(), errors);
    List<PolicyFieldError> own =
        form.rule()
            .map(ruleForm -> new NewSourceDocument(form.text(), sent).validate())
            .orElse(List.of());
    errors.addAll(own);
    if (own.isEmpty()) { // The edited policy cannot be built without a valid source document.
      Set<String> known = errors.stream().map(PolicyFieldError::name).collect(Collectors.toSet());
      boolean unruled = known.stream().anyMatch(SectionFormValidator::isRuleField);
      FieldValidator.errors(form, sent).stream()
          .filter(
              policyFieldError ->
                  !known.contains(policyFieldError.name())
                      && !(unruled && isRuleField(policyFieldError.name())))
          .forEach(errors::add);
    }
    return errors;
  }

  private static boolean isRuleField(String field) {
    return field.startsWith("rule-");
  }

  private void validate(List<FormField> formFields, List<PolicyFieldError> errors) {
    for (FormField field : formFields) {
      if (field.kind() == Kind.WHICH) {
        form.selectedBranch(field, sent)
            .ifPresentOrElse(
                branch -> validate(branch.blanks(), errors),
                () -> {
                  if (field.first()
                      || field.needed()) { // The other choices are collapsed under "More" and are
                    // optional.
                    errors.add(new PolicyFieldError(field.name(), "Select one: " + field.label()));
                  }
                });
      } else if (field.needed()
          && !field.kind().isOnSeparatePage()
          && FieldValueMapper.read(field, sent, Optional.empty()).isEmpty()) {
        errors.add(new PolicyFieldError(field.name(), "Answer this question: " + field.label()));
      } else if (field.kind() == Kind.TEXT
          && !sent.text(field.name()).equals(form.value().get(field.key()))) {
        textProblem(field)
            .ifPresent(problem -> errors.add(new PolicyFieldError(field.name(), problem)));
      } else if (hasUnknownReference(field)) {
        errors.add(new PolicyFieldError(field.name(), FieldValidator.CHOOSE));
      }
    }
  }

  private Optional<String> textProblem(FormField field) {
    String text = sent.text(field.name());
    if (text.isEmpty() || !NAME_KEYS.contains(field.key())) {
      return NameValidator.sentenceProblem(text);
    }
    String collection = form.adding() ? form.at() : EditablePolicy.parentPath(form.at());
    String own = form.adding() ? "" : EditablePolicy.lastSegment(form.at());
    return NameValidator.problem(
        text,
        form.text().keys(collection).entrySet().stream()
            .filter(sibling -> !sibling.getKey().equals(own) && !field.key().equals("task"))
            .flatMap(sibling -> ReferenceOptions.title(sibling.getValue()).stream())
            .toList());
  }

  /** Returns whether the text is non-empty but has no letter or digit. */
  static boolean isInvalidName(String text) {
    return !text.isEmpty() && text.codePoints().noneMatch(Character::isLetterOrDigit);
  }

  /** Returns whether a submitted reference is neither an offered option nor the current value. */
  private boolean hasUnknownReference(FormField field) {
    if (field.kind() != Kind.NAME && field.kind() != Kind.NAMES) {
      return false;
    }
    List<String> known =
        Stream.concat(
                form.text().lexicon().options(field.names(), form.at(), form.value()).stream()
                    .map(PolicyFormOption::value),
                Optional.ofNullable(form.value().get(field.key())).stream()
                    .flatMap(current -> FieldValueMapper.toFormValues(field, current).stream()))
            .toList();
    return sent.all(field.name()).stream()
        .anyMatch(submitted -> !submitted.isBlank() && !known.contains(submitted));
  }
}
