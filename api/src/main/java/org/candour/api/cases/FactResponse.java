package org.candour.api.cases;

import java.util.List;
import java.util.Optional;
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

  private static Optional<FactResponse> ifRecorded(Field field, Facts facts) {
    return facts
        .recordedValue(field.id())
        .map(v -> new FactResponse(field.id(), field.label(), v, field.displayText(v)));
  }
}
