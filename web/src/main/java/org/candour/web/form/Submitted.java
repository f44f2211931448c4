package org.candour.web.form;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.edge.RequestKey;
import org.candour.form.Typed;
import org.candour.tenancy.PersonId;

/** The submitted fields of a form, as text. Absent and blank fields are treated alike. */
public record Submitted(MultivaluedMap<String, String> fields) {
  private static final Set<String> OURS = Set.of("csrf", "stage", "key", "page-title");

  /** A value passed on to the next page in a hidden field. */
  public record Carried(String name, String value) {}

  /** Returns empty form data, for a form that has not been submitted. */
  public static Submitted nothing() {
    return new Submitted(new MultivaluedHashMap<>());
  }

  /** Returns a field's text, stripped of surrounding whitespace. */
  public String text(String name) {
    String value = fields.getFirst(name);
    return value == null ? "" : Typed.stripped(value);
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
    if (key.isPresent() && !RequestKey.fits(key.get())) {
      throw new BadRequestException();
    }
    return key;
  }

  /** Returns all values submitted under one name. */
  public List<String> all(String name) {
    return fields.getOrDefault(name, List.of());
  }

  /** Whether a field has exactly the given text. */
  public boolean is(String name, String value) {
    return text(name).equals(value);
  }

  /** Returns the non-blank answers, for passing on in hidden fields. */
  public List<Carried> carried() {
    return fields.entrySet().stream()
        .filter(e -> !OURS.contains(e.getKey()))
        .flatMap(e -> e.getValue().stream().map(v -> new Carried(e.getKey(), v)))
        .filter(c -> !c.value().isBlank())
        .toList();
  }

  /** Returns the field names that start with the prefix, with the prefix removed. */
  public Set<String> after(String beginning) {
    return fields.keySet().stream()
        .filter(n -> n.startsWith(beginning))
        .map(n -> n.substring(beginning.length()))
        .collect(Collectors.collectingAndThen(Collectors.toSet(), Collections::unmodifiableSet));
  }
}
