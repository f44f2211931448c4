package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.parser.InformalInputNormaliser;
import org.candour.domain.form.TextInput;

/** Converts between document values and form field values. */
final class FieldValueMapper {
  /** The placeholder for a value that the field cannot represent and leaves unchanged. */
  static final String AS_IT_IS = "as it is";

  private static final String UNIT = ".unit";
  private static final List<String> UNITS =
      List.of("working days", "days", "weeks", "months", "hours");

  private FieldValueMapper() {}

  /** Returns the form values for a document value. */
  static List<String> toFormValues(FormField field, Object value) {
    return switch (field.kind()) {
      case AMOUNT -> amount((String) value);
      case LABELS -> ((Map<?, ?>) value).entrySet().stream().map(ReferenceOptions::name).toList();
      case STEPS -> steps(value).toList();
      case LINES, NAMES, WORDS -> texts(value).toList();
      default ->
          value instanceof Map<?, ?> map && map.get("answer") instanceof String question
              ? List.of(DueDateVariants.ANSWER + question)
              : List.of(value instanceof String text ? text : AS_IT_IS);
    };
  }

  /** Returns the form values by input name. */
  static Map<String, List<String>> fields(FormField field, Object value) {
    List<String> shown = toFormValues(field, value);
    return switch (field.kind()) {
      case AMOUNT ->
          Map.of(field.name(), List.of(shown.get(0)), field.name() + UNIT, List.of(shown.get(1)));
      case LINES, LABELS -> Map.of(field.name(), List.of(String.join("\n", shown)));
      default -> Map.of(field.name(), shown);
    };
  }

  private static Stream<String> texts(Object value) {
    return value instanceof List<?> items
        ? items.stream().map(item -> item instanceof String text ? text : AS_IT_IS)
        : Stream.of(value instanceof String text ? text : AS_IT_IS);
  }

  /** Splits an amount into number and unit. Any other text is returned as written, with no unit. */
  private static List<String> amount(String text) {
    int space = text.indexOf(' ');
    String unit = space < 0 ? "" : text.substring(space + 1);
    String plural = unit.endsWith("s") ? unit : unit + "s";
    return text.matches("\\d+ .*") && UNITS.contains(plural)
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
    return unit.isEmpty()
        ? number
        : number + " " + (singular ? unit.substring(0, unit.length() - 1) : unit);
  }

  private static Stream<String> steps(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().flatMap(FieldValueMapper::steps);
    }
    return value instanceof Map<?, ?> map
        ? map.entrySet().stream()
            .flatMap(e -> texts(e.getValue()).map(outcome -> e.getKey() + "=" + outcome))
        : Stream.of((String) value);
  }

  /**
   * Returns the document value for a submitted field; empty if it was left blank. An unchanged
   * field keeps its previous value exactly.
   */
  static Optional<Object> read(
      FormField field, PolicyFormSubmission submission, Optional<Object> before) {
    List<String> submitted = submittedValues(field, submission);
    if (before.isPresent() && toFormValues(field, before.get()).equals(submitted)) {
      return before;
    }
    if (submitted.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (field.kind()) {
          case AMOUNT -> formatAmount(submitted.get(0), submitted.get(1));
          case LABELS -> labels(submitted, before);
          case STEPS -> outcomes(submitted);
          case LINES, NAMES, WORDS ->
              submitted.size() == 1 && !(before.orElse("") instanceof List<?>)
                  ? submitted.get(0)
                  : submitted;
          case NAME ->
              field.key().equals("by") && submitted.get(0).startsWith(DueDateVariants.ANSWER)
                  ? Map.of("answer", submitted.get(0).substring(DueDateVariants.ANSWER.length()))
                  : submitted.get(0);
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
      case NAMES, WORDS, STEPS ->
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
  private static Map<String, Object> labels(List<String> submitted, Optional<Object> before) {
    Map<?, ?> old = before.map(previous -> (Map<?, ?>) previous).orElse(Map.of());
    List<?> ids = List.copyOf(old.keySet());
    Map<String, Object> all = new LinkedHashMap<>();
    for (int i = 0; i < submitted.size(); i++) {
      String label = submitted.get(i);
      String id =
          old.entrySet().stream()
              .filter(e -> ReferenceOptions.name(e).equals(label))
              .map(e -> (String) e.getKey())
              .findFirst()
              .orElse(submitted.size() == ids.size() ? (String) ids.get(i) : "");
      all.put(
          id.isEmpty() || all.containsKey(id) ? PolicyIdGenerator.of(label, all.keySet()) : id,
          label);
    }
    return all;
  }

  /**
   * Groups the selections into steps with their required outcomes. A step with none selected
   * accepts any outcome.
   */
  private static List<Object> outcomes(List<String> submitted) {
    Map<String, List<String>> steps = new LinkedHashMap<>();
    for (String selection : submitted) {
      int cut = selection.indexOf('=');
      List<String> stepOutcomes =
          steps.computeIfAbsent(
              cut < 0 ? selection : selection.substring(0, cut), s -> new ArrayList<>());
      if (cut >= 0) {
        stepOutcomes.add(selection.substring(cut + 1));
      }
    }
    List<Object> all = new ArrayList<>();
    steps.forEach(
        (step, stepOutcomes) ->
            all.add(stepOutcomes.isEmpty() ? step : Map.of(step, List.copyOf(stepOutcomes))));
    return all;
  }
}
