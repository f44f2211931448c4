package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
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
import org.candour.config.parser.InformalInputNormaliser;
import org.candour.config.yaml.BoundedYamlParser;

/**
 * A submitted value that would make the policy invalid. Values are validated by applying them and
 * parsing the result, so a field accepts exactly what the framework language does.
 *
 * @param field the name of the form field
 * @param typed whether the value was typed rather than selected
 */
record FieldValidator(String field, boolean typed, FrameworkError defect) {
  /** The error message for a value that was not among the options. */
  static final String CHOOSE = "Select an answer";

  /** The form field for each key of a rule. */
  private static final Map<String, String> RULE_FIELDS =
      Map.of(
          "rule", RuleForm.SAME,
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
    static ErrorKey of(FrameworkError defect) {
      return new ErrorKey(defect.place().path(), defect.kind(), defect.arguments());
    }
  }

  /** Returns the errors that the submission would introduce into the policy. */
  static List<FieldValidator> all(PolicySectionForm form, PolicyFormSubmission sent) {
    List<YamlEdit> edits = form.edits(sent);
    if (edits.isEmpty()) {
      return List.of();
    }
    List<FrameworkError> after = defects(YamlEdits.apply(form.text().yaml(), edits));
    if (after.isEmpty()) {
      return List.of();
    }
    Set<ErrorKey> before = new HashSet<>();
    defects(form.text().yaml()).forEach(defect -> before.add(ErrorKey.of(defect)));
    List<FieldValidator> all = new ArrayList<>();
    for (FrameworkError defect : after) {
      if (!before.contains(ErrorKey.of(defect)) && !IGNORED_KINDS.contains(defect.kind())) {
        at(form, sent, defect).ifPresent(all::add);
      }
    }
    return all;
  }

  private static List<FrameworkError> defects(String yaml) {
    ErrorCollector unread = new ErrorCollector();
    return BoundedYamlParser.parse(yaml.getBytes(StandardCharsets.UTF_8), unread)
        .map(tree -> new FrameworkReader().readUnvalidated(tree).defects())
        .orElseGet(unread::all);
  }

  /** Converts informal input, such as "six", to the policy's notation if that makes it valid. */
  static PolicyFormSubmission normalise(PolicySectionForm form, PolicyFormSubmission sent) {
    Map<String, String> meant = new HashMap<>();
    for (FieldValidator fieldValidator : all(form, sent)) {
      String typed = sent.text(fieldValidator.field());
      String other = InformalInputNormaliser.normaliseCount(typed);
      if (fieldValidator.defect().kind() == Kind.BAD_VALUE && !other.equals(typed)) {
        meant.put(fieldValidator.field(), other);
      }
    }
    if (meant.isEmpty()) {
      return sent;
    }
    PolicyFormSubmission other =
        name -> meant.containsKey(name) ? List.of(meant.get(name)) : sent.all(name);
    all(form, other).forEach(still -> meant.remove(still.field()));
    return other;
  }

  /**
   * Returns the field errors. Invalid combinations are reported only if there are no other errors.
   */
  static List<PolicyFieldError> wrong(PolicySectionForm form, PolicyFormSubmission sent) {
    List<FieldValidator> all = all(form, sent);
    List<FieldValidator> own =
        all.stream()
            .filter(fieldValidator -> fieldValidator.defect().kind() != Kind.NOT_TOGETHER)
            .toList();
    FormErrorFormatter plain = FormErrorFormatter.of(form.text());
    return (own.isEmpty() ? all : own)
        .stream().map(fieldValidator -> fieldValidator.wrong(plain)).distinct().toList();
  }

  private PolicyFieldError wrong(FormErrorFormatter plain) {
    return new PolicyFieldError(
        field,
        switch (defect.kind()) {
          case BAD_VALUE -> "Enter " + defect.arguments().get(1);
          case NOT_ONE_OF, WRONG_SHAPE, DANGLING, NOT_AN_ANSWER ->
              typed ? plain.message(defect) + " Enter another" : CHOOSE;
          default -> plain.message(defect);
        });
  }

  /** Maps a validation error to the form field for its location. */
  private static Optional<FieldValidator> at(
      PolicySectionForm form, PolicyFormSubmission sent, FrameworkError defect) {
    String path = defect.place().path();
    String last = EditablePolicy.lastSegment(path.replaceFirst("(\\[\\d+])+$", ""));
    if (RULE_FIELDS.containsKey(last)) {
      return Optional.of(new FieldValidator(RULE_FIELDS.get(last), false, defect));
    }
    return path.startsWith(form.at())
        ? fieldFor(form, form.blanks(), sent, key(form, path, defect))
            .map(formField -> new FieldValidator(formField.name(), isTyped(formField), defect))
        : Optional.empty();
  }

  private static boolean isTyped(FormField blank) {
    return blank.kind() == FormField.Kind.TEXT || blank.kind() == FormField.Kind.LINES;
  }

  /**
   * Returns the section key that an error concerns. An invalid combination names the key in its
   * arguments.
   */
  private static String key(PolicySectionForm form, String path, FrameworkError defect) {
    return SchemaNavigator.segments(path.substring(form.at().length())).stream()
        .filter(step -> !step.isEmpty())
        .skip(form.adding() ? 1 : 0)
        .findFirst()
        .orElseGet(
            () ->
                defect.kind() == Kind.NOT_TOGETHER
                    ? defect.arguments().get(0).replaceFirst(":.*", "")
                    : form.shorthandKey());
  }

  private static Optional<FormField> fieldFor(
      PolicySectionForm form, List<FormField> blanks, PolicyFormSubmission sent, String key) {
    return blanks.stream()
        .flatMap(
            blank ->
                blank.kind() == FormField.Kind.WHICH
                    ? form
                        .selectedBranch(blank, sent)
                        .flatMap(branch -> fieldFor(form, branch.blanks(), sent, key))
                        .stream()
                    : Stream.of(blank).filter(formField -> formField.key().equals(key)))
        .filter(formField -> !formField.kind().isOnSeparatePage())
        .findFirst();
  }
}
