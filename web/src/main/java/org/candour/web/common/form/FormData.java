package org.candour.web.common.form;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.form.TextInput;
import org.candour.domain.tenancy.PersonId;
import org.candour.http.IdempotencyKey;

/** The submitted fields of a form, as text. Absent and blank fields are treated alike. */
public record FormData(MultivaluedMap<String, String> fields) {
  public static final String MATCH_REASON = "match-reason";

  private static final Set<String> CONTROL_FIELDS =
      Set.of("csrf", "stage", "key", "page-title", "as-shown", MATCH_REASON);

  /** A value passed on to the next page in a hidden field. */
  public record HiddenField(String name, String value) {}

  /** Returns empty form data, for a form that has not been submitted. */
  public static FormData empty() {
    return new FormData(new MultivaluedHashMap<>());
  }

  static FormData of(Map<String, List<String>> values) {
    FormData data = empty();
    data.fields.putAll(values);
    return data;
  }

  /** Returns a copy in which a field has this value. */
  public FormData with(String name, String value) {
    return with(name, List.of(value));
  }

  public FormData with(String name, List<String> values) {
    MultivaluedMap<String, String> copy = new MultivaluedHashMap<>(fields);
    copy.put(name, values);
    return new FormData(copy);
  }

  public FormData with(String name, LocalDate day) {
    return with(name + "-day", Integer.toString(day.getDayOfMonth()))
        .with(name + "-month", Integer.toString(day.getMonthValue()))
        .with(name + "-year", Integer.toString(day.getYear()));
  }

  /** Returns a field's text, normalised and stripped of surrounding whitespace. */
  public String text(String name) {
    String value = fields.getFirst(name);
    return value == null ? "" : TextInput.strip(TextInput.normalise(value));
  }

  /** Returns a field's text with its tabs and line endings, for pasted tables and source text. */
  public String verbatim(String name) {
    String value = fields.getFirst(name);
    return value == null ? "" : value;
  }

  /** Returns the person id in a field, or empty if it is not a valid id. */
  public Optional<PersonId> person(String name) {
    return PersonId.of(text(name));
  }

  /**
   * Returns the form's idempotency key, if it has one.
   *
   * @throws BadRequestException if the key is malformed
   */
  public Optional<String> key() {
    Optional<String> key = Optional.of(text("key")).filter(k -> !k.isEmpty());
    if (key.isPresent() && !IdempotencyKey.isValid(key.get())) {
      throw new BadRequestException();
    }
    return key;
  }

  /** Returns why the words that the disclosure check matched can be shared, or an empty string. */
  public String matchReason() {
    return text(MATCH_REASON);
  }

  /** Returns all values submitted under one name. */
  public List<String> all(String name) {
    return fields.getOrDefault(name, List.of()).stream().map(TextInput::normalise).toList();
  }

  /** Whether a field has exactly the given text. */
  public boolean is(String name, String value) {
    return text(name).equals(value);
  }

  /** Returns the non-blank answers, for passing on in hidden fields. */
  public List<HiddenField> carried() {
    return fields.entrySet().stream()
        .filter(e -> !CONTROL_FIELDS.contains(e.getKey()))
        .flatMap(e -> e.getValue().stream().map(v -> new HiddenField(e.getKey(), v)))
        .filter(c -> !c.value().isBlank())
        .toList();
  }

  /** Returns the field names that start with the prefix, with the prefix removed. */
  public Set<String> after(String prefix) {
    return fields.keySet().stream()
        .filter(n -> n.startsWith(prefix))
        .map(n -> n.substring(prefix.length()))
        .collect(Collectors.collectingAndThen(Collectors.toSet(), Collections::unmodifiableSet));
  }
}
