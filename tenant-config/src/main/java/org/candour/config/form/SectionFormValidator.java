package org.candour.config.form;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.form.FormField.Kind;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Validates a submission of a policy section's form. */
record SectionFormValidator(PolicySectionForm form, PolicyFormSubmission sent) {
  static final String NO_NAME = "Enter a name that contains letters";

  /**
   * Returns errors for missing values and options that were not offered and, on the other fields,
   * for values that would make the policy invalid.
   */
  List<PolicyFieldError> validate() {
    List<PolicyFieldError> errors = new ArrayList<>();
    form.rule().map(ruleForm -> ruleForm.withSubmitted(sent).validate()).ifPresent(errors::addAll);
    validate(form.fields(), errors);
    List<PolicyFieldError> own =
        form.rule()
            .map(ruleForm -> new NewSourceDocument(form.policy(), sent).validate())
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
                branch -> validate(branch.fields(), errors),
                () -> {
                  if (field.primary()
                      || field.required()) { // The other choices are collapsed under "More" and are
                    // optional.
                    errors.add(new PolicyFieldError(field.name(), "Select one: " + field.label()));
                  }
                });
      } else if ((field.required() || isMeaningOfNewFact(field))
          && !field.kind().isOnSeparatePage()
          && FieldValueMapper.read(field, sent, PolicyNode.MISSING).isEmpty()) {
        errors.add(new PolicyFieldError(field.name(), "Answer this question: " + field.label()));
      } else if (field.kind() == Kind.TEXT
          && !form.value().get(field.key()).is(sent.text(field.name()))) {
        textProblem(field)
            .ifPresent(problem -> errors.add(new PolicyFieldError(field.name(), problem)));
      } else if (hasUnknownReference(field)) {
        errors.add(new PolicyFieldError(field.name(), FieldValidator.CHOOSE));
      }
    }
  }

  /** The language lets it be left out, but then the wording would decide who sees the answer. */
  private boolean isMeaningOfNewFact(FormField field) {
    return form.adding() && field.key().equals("means") && form.at().isWithin("facts");
  }

  private Optional<String> textProblem(FormField field) {
    String text = sent.text(field.name());
    boolean isName = KeyGroup.TITLES.contains(field.key()) || field.key().equals("task");
    if (text.isEmpty() || !isName) {
      return NameValidator.sentenceProblem(text);
    }
    PolicyPath collection = form.adding() ? form.at() : form.at().parent();
    String own = form.adding() ? "" : form.at().key();
    return NameValidator.problem(
        text,
        form.policy().at(collection).children().stream()
            .filter(sibling -> !sibling.key().equals(own) && !field.key().equals("task"))
            .flatMap(sibling -> SectionNames.title(sibling).stream())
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
                new FieldOptions(form).of(field).stream().map(PolicyFormOption::value),
                form.value().get(field.key()).optional().stream()
                    .flatMap(current -> FieldValueMapper.toFormValues(field, current).stream()))
            .toList();
    return sent.all(field.name()).stream()
        .anyMatch(submitted -> !submitted.isBlank() && !known.contains(submitted));
  }
}
