package org.candour.domain.criteria;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The known facts of a case, keyed by fact id. An unanswered fact is unknown. */
public record Facts(Map<String, Value> values) {
  public Facts {
    values = Map.copyOf(values);
  }

  public static Facts none() {
    return new Facts(Map.of());
  }

  /** Returns a copy with these facts added or replaced. */
  public Facts with(Map<String, Value> more) {
    Map<String, Value> all = new HashMap<>(values);
    all.putAll(more);
    return new Facts(all);
  }

  /** Returns a fact's unwrapped value, or "not known" if it has not been answered. */
  public Value of(String fact) {
    Value value = values.get(fact);
    return value == null ? new Value.NotKnown() : value.open();
  }

  /** Returns the value as recorded, or empty if the fact has not been answered. */
  public Optional<Value> recordedValue(String fact) {
    return Optional.ofNullable(values.get(fact));
  }
}
