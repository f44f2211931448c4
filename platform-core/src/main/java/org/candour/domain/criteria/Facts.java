package org.candour.domain.criteria;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The known facts of a case, keyed by fact id. An unanswered fact is unknown.
 *
 * @param values the facts of the case and of its first subject
 * @param others for each further subject, by member id, the values that replace those
 */
public record Facts(Map<String, Value> values, Map<String, Map<String, Value>> others) {
  /** The member id of the first subject. */
  public static final String FIRST_SUBJECT = "subject";

  public Facts {
    values = Map.copyOf(values);
    others = others.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(others));
  }

  /** Creates the facts of a case with one subject. */
  public Facts(Map<String, Value> values) {
    this(values, Map.of());
  }

  public static Facts none() {
    return new Facts(Map.of());
  }

  /** Returns a copy with these facts added or replaced. */
  public Facts with(Map<String, Value> more) {
    Map<String, Value> all = new HashMap<>(values);
    all.putAll(more);
    return new Facts(all, others);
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

  public boolean hasSeveralSubjects() {
    return !others.isEmpty();
  }

  /** Returns each subject's facts by member id, as if the case were about them alone. */
  public Map<String, Facts> bySubject() {
    Map<String, Facts> subjects = new LinkedHashMap<>();
    Facts first = new Facts(values);
    subjects.put(FIRST_SUBJECT, first);
    others.forEach((member, own) -> subjects.put(member, first.with(own)));
    return subjects;
  }
}
