package org.candour.web.common.form;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;

/**
 * A three-way merge of a form with the stored answers. Only the fields that the user edited are
 * saved, so changes made by others while the form was open are not overwritten.
 *
 * @param stored the current values
 */
public record FormMerge(
    String beginning, List<Field> fields, Map<String, Value> stored, FormData formData) {
  private static final List<String> FIELD_SUFFIXES =
      List.of("", "-day", "-month", "-year", "-time", "-unknown", "-none");

  private FieldFingerprints current() {
    return FieldFingerprints.of(fields, stored);
  }

  /**
   * Returns the fingerprints of the values that the form showed. If it sent none, the current
   * values are assumed.
   */
  private FieldFingerprints original() {
    return FieldFingerprints.from(formData).orElseGet(this::current);
  }

  /** Returns the fields that the user edited. */
  public List<Field> editedFields() {
    FieldFingerprints then = original();
    return fields.stream()
        .filter(field -> isSent(field) && !then.matches(field.id(), parse(field)))
        .toList();
  }

  /** Returns the answers to record: those that were edited and differ from the stored value. */
  public Map<String, Value> changes() {
    FieldFingerprints now = current();
    Map<String, Value> changes = new LinkedHashMap<>();
    for (Field field : editedFields()) {
      ParsedField parsed = parse(field);
      if (!now.matches(field.id(), parsed)) {
        parsed.value().ifPresent(value -> changes.put(field.id(), value));
      }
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
    FieldFingerprints now = current();
    FieldFingerprints then = original();
    return editedFields().stream()
        .filter(field -> !then.agrees(field.id(), now) && !now.matches(field.id(), parse(field)))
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
    MultivaluedMap<String, String> form = new MultivaluedHashMap<>();
    form.putAll(formData.fields());
    List<Field> touched = editedFields();
    List<Field> others = fields.stream().filter(field -> !touched.contains(field)).toList();
    others.forEach(field -> names(beginning + field.id(), field).forEach(form::remove));
    form.putAll(FormPrefill.with(beginning, others, stored).fields());
    return new FormData(form);
  }

  /** Returns the fingerprints of the current values, for the form's hidden field. */
  public String shown() {
    return current().serialise();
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
