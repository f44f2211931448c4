package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;

/**
 * Reads a merged form of a framework's questions as the typed answers that differ from the record.
 * A repeating group is one question to {@link StaleFormMerge}, so two people's rows are never
 * mixed.
 */
public final class EditedAnswers {
  private static final List<String> FIELD_SUFFIXES =
      List.of("", "-day", "-month", "-year", "-time", "-unknown", "-none");

  private final String beginning;
  private final List<Field> fields;
  private final Map<String, Value> stored;
  private final FormData formData;
  private final FieldFingerprints current;
  private final StaleFormMerge merged;
  private final List<Field> edited;

  /** Merges the form with the current values, which are {@code stored}. */
  public EditedAnswers(
      String beginning, List<Field> fields, Map<String, Value> stored, FormData formData) {
    this.beginning = beginning;
    this.fields = fields;
    this.stored = stored;
    this.formData = formData;
    current = FieldFingerprints.of(fields, stored);
    merged = merge(current);
    FormData shown = FormData.of(merged.fields());
    FormData saved = FormPrefill.with(beginning, fields, stored);
    edited =
        fields.stream().filter(field -> !mark(field, shown).equals(mark(field, saved))).toList();
  }

  /** A form that sent no fingerprints is taken to have shown the current values. */
  private StaleFormMerge merge(FieldFingerprints now) {
    FieldFingerprints then = FieldFingerprints.from(formData).orElse(now);
    List<StaleFormMerge.Versions> questions = new ArrayList<>();
    Map<String, List<String>> saved = new LinkedHashMap<>();
    for (Field field : fields) {
      FormData answer = FormPrefill.with(beginning, List.of(field), stored);
      saved.putAll(answer.fields());
      Set<String> controls = new HashSet<>(answer.fields().keySet());
      names(beginning + field.id(), field).forEach(controls::add);
      questions.add(
          isSent(field)
              ? new StaleFormMerge.Versions(
                  field.id(),
                  controls::contains,
                  then.mark(field),
                  FieldFingerprints.mark(parse(field)),
                  now.mark(field))
              : StaleFormMerge.Versions.unsent(field.id(), controls::contains));
    }
    return StaleFormMerge.of(questions, formData.fields(), saved);
  }

  /** Returns the fields whose merged answer is not the stored one. */
  public List<Field> editedFields() {
    return edited;
  }

  private String mark(Field field, FormData data) {
    return FieldFingerprints.mark(ParsedField.of(beginning + field.id(), field, data));
  }

  /** Returns the answers to record: those that were edited and differ from the stored value. */
  public Map<String, Value> changes() {
    Map<String, Value> changes = new LinkedHashMap<>();
    for (Field field : editedFields()) {
      parse(field).value().ifPresent(value -> changes.put(field.id(), value));
    }
    return changes;
  }

  /**
   * Returns an error for each edited field that another user has since changed to a different
   * value.
   *
   * @param editor returns the name of the user who changed a field
   */
  public List<FieldError> conflicts(Function<Field, String> editor) {
    List<String> conflicts = merged.conflicts();
    return fields.stream()
        .filter(field -> conflicts.contains(field.id()))
        .map(field -> FieldError.input(beginning + field.id(), conflicts(field, editor)))
        .toList();
  }

  private String conflicts(Field field, Function<Field, String> editor) {
    Value value = stored.getOrDefault(field.id(), new Value.NotKnown());
    String yours =
        parse(field)
            .value()
            .map(entered -> " You entered “" + field.displayText(entered) + "”.")
            .orElse("");
    return editor.apply(field)
        + " changed “"
        + field.label()
        + "” to “"
        + field.displayText(value)
        + "” while you had this open."
        + yours
        + " Change your answer if the saved one is right, or save again to keep yours";
  }

  /** Returns the ids of the fields that had an answer and were left blank. */
  public List<String> cleared() {
    return editedFields().stream()
        .filter(field -> parse(field).equals(ParsedField.empty()))
        .map(Field::id)
        .toList();
  }

  /** Returns an error for each cleared field, because a blank is ambiguous. */
  public List<FieldError> clearedFieldErrors() {
    List<FieldError> emptied = new ArrayList<>();
    for (Field field : editedFields()) {
      if (parse(field).equals(ParsedField.empty())) {
        emptied.add(
            FieldError.input(
                beginning + field.id(),
                "“"
                    + field.label()
                    + "” was answered and is now empty. Enter an answer, or choose “Not known”"));
      }
    }
    return emptied;
  }

  /**
   * Returns the form data to redisplay: edited fields as typed, and the rest with their current
   * values.
   */
  public FormData forRedisplay() {
    return FormData.of(merged.fields());
  }

  /** Returns the fingerprints of the current values, for the form's hidden field. */
  public String shown() {
    return current.serialise();
  }

  private ParsedField parse(Field field) {
    return ParsedField.of(beginning + field.id(), field, formData);
  }

  private boolean isSent(Field field) {
    return names(beginning + field.id(), field).anyMatch(formData.fields()::containsKey);
  }

  private Stream<String> names(String name, Field field) {
    return Stream.concat(
        FIELD_SUFFIXES.stream().map(name::concat),
        field.parts().isEmpty()
            ? Stream.empty()
            : IntStream.rangeClosed(1, RepeatingGroupRows.slotCount(name, field, formData, 0))
                .boxed()
                .flatMap(
                    number ->
                        field.parts().stream()
                            .flatMap(
                                part ->
                                    names(
                                        RepeatingGroupRows.prefix(name, number) + part.field().id(),
                                        part.field()))));
  }
}
