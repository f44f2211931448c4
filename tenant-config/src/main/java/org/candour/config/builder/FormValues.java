package org.candour.config.builder;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.domain.form.TextInput;

/** The values with which a builder form opens. */
public final class FormValues implements PolicyFormSubmission {
  private final Map<String, List<String>> values = new LinkedHashMap<>();

  @Override
  public List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  public Map<String, List<String>> asMap() {
    return Collections.unmodifiableMap(values);
  }

  /** Returns whether two sets of values for a field are equal, ignoring order and white space. */
  public static boolean same(List<String> first, List<String> second) {
    return normalise(first).equals(normalise(second));
  }

  private static Set<String> normalise(List<String> values) {
    return values.stream()
        .map(value -> TextInput.normalise(value).replaceAll("\\s+", " ").strip())
        .filter(value -> !value.isEmpty())
        .collect(Collectors.toSet());
  }

  void put(String name, String value) {
    values.put(name, List.of(value));
  }

  void putAll(String name, List<String> all) {
    values.put(name, List.copyOf(all));
  }

  void tick(String name, boolean ticked) {
    values.put(name, ticked ? List.of(FormField.YES) : List.of());
  }

  /** Sets a number and its unit, and returns whether the period has that form. */
  boolean putAmount(String name, String written) {
    Optional<List<String>> parts = Entries.splitAmount(written);
    parts.ifPresent(
        split -> {
          put(name, split.get(0));
          put(name + ".unit", split.get(1));
        });
    return parts.isPresent();
  }
}
