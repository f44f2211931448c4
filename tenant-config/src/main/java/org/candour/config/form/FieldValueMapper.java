package org.candour.config.form;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.parser.InformalInputNormaliser;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.form.TextInput;

/** Converts between document values and form field values. */
final class FieldValueMapper {

  private static final String UNIT = ".unit";

  private FieldValueMapper() {}

  /** Returns the form values for a document value. */
  static List<String> toFormValues(FormField field, PolicyNode value) {
    return switch (field.kind()) {
      case AMOUNT -> amount(value.text());
      case LABELS -> value.children().stream().map(SectionNames::label).toList();
      case LINES, NAMES, WORDS -> texts(value).toList();
      default -> List.of(text(value));
    };
  }

  /** Returns the form values by input name. */
  static Map<String, List<String>> fields(FormField field, PolicyNode value) {
    List<String> shown = toFormValues(field, value);
    return switch (field.kind()) {
      case AMOUNT ->
          Map.of(field.name(), List.of(shown.get(0)), field.name() + UNIT, List.of(shown.get(1)));
      case LINES, LABELS -> Map.of(field.name(), List.of(String.join("\n", shown)));
      default -> Map.of(field.name(), shown);
    };
  }

  private static Stream<String> texts(PolicyNode value) {
    return value.items().stream().map(FieldValueMapper::text);
  }

  private static String text(PolicyNode value) {
    return value.isText() ? value.text() : FormField.AS_IT_IS;
  }

  /** Splits an amount into number and unit. Any other text is returned as written, with no unit. */
  private static List<String> amount(String text) {
    int space = text.indexOf(' ');
    String unit = space < 0 ? "" : text.substring(space + 1);
    String plural = unit.endsWith("s") ? unit : unit + "s";
    return text.matches("\\d+ .*") && FormField.UNITS.contains(plural)
        ? List.of(text.substring(0, space), plural)
        : List.of(text, "");
  }

  /**
   * Formats an amount in the framework language, such as "1 working day". The input is used as
   * typed if no unit is selected or the user typed the unit too.
   */
  private static String formatAmount(String typed, String unit) {
    String number = InformalInputNormaliser.normaliseAmount(typed);
    if (!number.matches("[\\d.]+")) {
      return typed.matches("\\D.*") && number.matches("\\d.*") ? number : typed;
    }
    boolean singular = number.equals("1");
    if (unit.isEmpty()) {
      return number;
    }
    return number + " " + (singular ? unit.substring(0, unit.length() - 1) : unit);
  }

  /**
   * Returns the document value for a submitted field; empty if it was left blank. An unchanged
   * field keeps its previous value exactly.
   */
  static Optional<Object> read(
      FormField field, PolicyFormSubmission submission, PolicyNode before) {
    List<String> submitted = submittedValues(field, submission);
    if (before.exists() && toFormValues(field, before).equals(submitted)) {
      return Optional.of(before.value());
    }
    if (submitted.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (field.kind()) {
          case AMOUNT -> formatAmount(submitted.get(0), submitted.get(1));
          case LABELS -> labels(submitted, before);

          case LINES, NAMES, WORDS ->
              submitted.size() == 1 && !before.isList() ? submitted.get(0) : submitted;
          default -> submitted.get(0);
        });
  }

  private static List<String> submittedValues(FormField field, PolicyFormSubmission submission) {
    return switch (field.kind()) {
      case LINES, LABELS ->
          submission
              .text(field.name())
              .lines()
              .map(TextInput::strip)
              .filter(l -> !l.isEmpty())
              .distinct()
              .toList();
      case NAMES, WORDS ->
          submission.all(field.name()).stream().filter(value -> !value.isBlank()).toList();
      case AMOUNT ->
          submission.text(field.name()).isEmpty()
              ? List.of()
              : List.of(submission.text(field.name()), submission.text(field.name() + UNIT));
      default -> Stream.of(submission.text(field.name())).filter(text -> !text.isEmpty()).toList();
    };
  }

  /**
   * Maps option labels to ids. An option keeps its id if its label is unchanged or the number of
   * options is the same.
   */
  private static Map<String, Object> labels(List<String> submitted, PolicyNode before) {
    List<String> ids = before.keys();
    Map<String, Object> all = new LinkedHashMap<>();
    for (int i = 0; i < submitted.size(); i++) {
      String label = submitted.get(i);
      String id =
          ids.stream()
              .filter(old -> SectionNames.label(before.get(old)).equals(label))
              .findFirst()
              .orElse(submitted.size() == ids.size() ? ids.get(i) : "");
      all.put(
          id.isEmpty() || all.containsKey(id) ? PolicyIdGenerator.of(label, all.keySet()) : id,
          label);
    }
    return all;
  }
}
