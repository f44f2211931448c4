package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.FrameworkReader;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.tree.PolicyPath;

/**
 * A submitted value that would make the policy invalid. Values are validated by applying them and
 * parsing the result, so a field accepts exactly what the framework language does.
 *
 * @param field the name of the form field
 * @param typed whether the value was typed rather than selected
 */
record FieldValidator(String field, boolean typed, FrameworkError error) {
  /** The error message for a value that was not among the options. */
  static final String CHOOSE = "Select an answer";

  /** The form field for each key of a rule. */
  private static final Map<String, String> RULE_FIELDS =
      Map.of(
          "rule", RuleForm.SAYS,
          "says", RuleForm.SAYS,
          "cites", RuleForm.DOCUMENT,
          "level", RuleForm.LEVEL,
          "assumed", RuleForm.ASSUMED,
          "set aside by", RuleForm.ASIDE);

  /**
   * Kinds of error that concern a missing value or another place, rather than a submitted value.
   */
  private static final Set<Kind> IGNORED_KINDS =
      Set.of(
          Kind.MISSING,
          Kind.NO_PARTS,
          Kind.QUORUM_NOT_SAID,
          Kind.OWNER_NOT_SAID,
          Kind.UNKNOWN_KEY,
          Kind.RULE_TWICE);

  private record ErrorKey(String path, Kind kind, List<String> arguments) {
    static ErrorKey of(FrameworkError error) {
      return new ErrorKey(error.location().path(), error.kind(), error.arguments());
    }
  }

  /** Returns the errors that the submission would introduce into the policy. */
  private static List<FieldValidator> all(PolicySectionForm form, PolicyFormSubmission submission) {
    List<YamlEdit> edits = form.edits(submission);
    if (edits.isEmpty()) {
      return List.of();
    }
    List<FrameworkError> after = frameworkErrors(YamlEdits.apply(form.policy().yaml(), edits));
    if (after.isEmpty()) {
      return List.of();
    }
    Set<ErrorKey> before = new HashSet<>();
    frameworkErrors(form.policy().yaml()).forEach(error -> before.add(ErrorKey.of(error)));
    List<FieldValidator> all = new ArrayList<>();
    for (FrameworkError error : after) {
      if (!before.contains(ErrorKey.of(error)) && !IGNORED_KINDS.contains(error.kind())) {
        at(form, submission, error).ifPresent(all::add);
      }
    }
    return all;
  }

  private static List<FrameworkError> frameworkErrors(String yaml) {
    ErrorCollector unread = new ErrorCollector();
    return new FrameworkReader()
        .readUnvalidated(yaml, unread)
        .map(FrameworkReader.UnvalidatedFramework::frameworkErrors)
        .orElseGet(unread::all);
  }

  /**
   * Returns the field errors. Invalid combinations are reported only if there are no other errors.
   */
  static List<PolicyFieldError> errors(PolicySectionForm form, PolicyFormSubmission submission) {
    List<FieldValidator> all = all(form, submission);
    if (all.isEmpty()) {
      return List.of();
    }
    List<FieldValidator> own =
        all.stream()
            .filter(fieldValidator -> fieldValidator.error().kind() != Kind.NOT_TOGETHER)
            .toList();
    FormErrorFormatter formatter = FormErrorFormatter.of(form.policy());
    return (own.isEmpty() ? all : own)
        .stream().map(fieldValidator -> fieldValidator.errors(formatter)).distinct().toList();
  }

  private PolicyFieldError errors(FormErrorFormatter formatter) {
    return new PolicyFieldError(
        field,
        switch (error.kind()) {
          case BAD_VALUE -> "Enter " + error.arguments().get(1);
          case NOT_ONE_OF, WRONG_SHAPE, DANGLING, NOT_AN_ANSWER ->
              typed ? formatter.message(error) + " Enter another" : CHOOSE;
          default -> formatter.message(error);
        });
  }

  /** Maps a validation error to the form field for its location. */
  private static Optional<FieldValidator> at(
      PolicySectionForm form, PolicyFormSubmission submission, FrameworkError error) {
    String path = error.location().path();
    String last = PolicyPath.of(path).withoutIndexes().key();
    if (RULE_FIELDS.containsKey(last)) {
      return Optional.of(new FieldValidator(RULE_FIELDS.get(last), false, error));
    }
    return path.startsWith(form.at().text())
        ? fieldFor(form, form.fields(), submission, key(form, path, error))
            .map(formField -> new FieldValidator(formField.name(), isTyped(formField), error))
        : Optional.empty();
  }

  private static boolean isTyped(FormField field) {
    return field.kind() == FormField.Kind.TEXT || field.kind() == FormField.Kind.LINES;
  }

  /**
   * Returns the section key that an error concerns. An invalid combination names the key in its
   * arguments.
   */
  private static String key(PolicySectionForm form, String path, FrameworkError error) {
    return PolicyPath.of(path.substring(form.at().text().length())).segments().stream()
        .filter(step -> !step.isEmpty())
        .skip(form.adding() ? 1 : 0)
        .findFirst()
        .orElseGet(
            () ->
                error.kind() == Kind.NOT_TOGETHER
                    ? error.arguments().get(0).replaceFirst(":.*", "")
                    : form.shorthandKey());
  }

  private static Optional<FormField> fieldFor(
      PolicySectionForm form, List<FormField> fields, PolicyFormSubmission submission, String key) {
    return fields.stream()
        .flatMap(
            field ->
                field.kind() == FormField.Kind.WHICH
                    ? form
                        .selectedBranch(field, submission)
                        .flatMap(branch -> fieldFor(form, branch.fields(), submission, key))
                        .stream()
                    : Stream.of(field).filter(formField -> formField.key().equals(key)))
        .filter(formField -> !formField.kind().isOnSeparatePage())
        .findFirst();
  }
}
