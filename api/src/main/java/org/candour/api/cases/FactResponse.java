package org.candour.api.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;

/** A case fact, as a structured value and as text. */
public record FactResponse(String id, String label, Value value, String words) {
  /** Returns all recorded facts in framework order. */
  public static List<FactResponse> all(Framework framework, Facts facts) {
    return framework.facts().values().stream()
        .flatMap(field -> ifRecorded(field, facts).stream())
        .toList();
  }

  /** Returns the answers in the order of their fields. */
  public static List<FactResponse> answered(List<Field> fields, Map<String, Value> answers) {
    return fields.stream()
        .flatMap(field -> Stream.ofNullable(answers.get(field.id())).map(value -> of(field, value)))
        .toList();
  }

  private static FactResponse of(Field field, Value value) {
    return new FactResponse(field.id(), field.label(), value, field.displayText(value));
  }

  private static Optional<FactResponse> ifRecorded(Field field, Facts facts) {
    return facts.recordedValue(field.id()).map(value -> of(field, value));
  }
}
