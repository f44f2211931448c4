package org.candour.domain.criteria;

import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.time.EventTime;

/**
 * The known facts of a case, keyed by fact id. An unanswered fact is unknown.
 *
 * @param values the facts of the case and of its first subject
 * @param others for each further subject, by member id, the values that replace those
 */
public record Facts(
    Map<String, Value> values, Map<String, Map<String, Value>> others, Meanings meanings) {
  /**
   * The member id of the first subject. It is not inlined, so the architecture test sees each use.
   */
  public static final String FIRST_SUBJECT = String.valueOf("subject");

  public Facts {
    values = Map.copyOf(values);
    others = others.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(others));
  }

  /** Creates the facts of a case with one subject. */
  public Facts(Map<String, Value> values) {
    this(values, Map.of(), Meanings.UNDECLARED);
  }

  /** Returns a copy whose facts have these meanings. */
  public Facts meaning(Meanings declared) {
    return new Facts(values, others, declared);
  }

  /** Returns the ids of the answered facts that have a meaning. */
  public Stream<String> idsOf(Meaning meaning) {
    return values.keySet().stream().filter(id -> meanings.of(id) == meaning).sorted();
  }

  /** Returns the unwrapped answers that have a meaning. */
  public Stream<Value> valuesOf(Meaning meaning) {
    return idsOf(meaning).map(this::of);
  }

  /** Returns the first answer with a meaning that is a full or partial date. */
  public Optional<Value> dateOf(Meaning meaning) {
    return valuesOf(meaning)
        .filter(value -> value instanceof Value.Moment || value instanceof Value.Partly)
        .findFirst();
  }

  /** Returns the first answer with a meaning that is a full date. */
  public Optional<LocalDate> dayOf(Meaning meaning) {
    return valuesOf(meaning)
        .flatMap(value -> value.moment().stream())
        .map(EventTime::day)
        .findFirst();
  }

  public boolean isYes(Meaning meaning) {
    return values.entrySet().stream()
        .anyMatch(
            fact ->
                meanings.isYes(fact.getKey(), fact.getValue().open())
                    && meanings.of(fact.getKey()) == meaning);
  }

  /** Returns values as those of a further subject of this case. */
  public Facts ofFurtherSubject(Map<String, Value> own) {
    return new Facts(own, Map.of(), meanings.forFurtherSubject());
  }

  public static Facts none() {
    return new Facts(Map.of());
  }

  /** Returns a copy with these facts added or replaced. */
  public Facts with(Map<String, Value> more) {
    Map<String, Value> all = new HashMap<>(values);
    all.putAll(more);
    return new Facts(all, others, meanings);
  }

  /** Returns a copy in which every answered fact with a meaning has this value. */
  public Facts replacing(Meaning meaning, Value value) {
    Map<String, Value> all = new HashMap<>(values);
    idsOf(meaning).forEach(id -> all.put(id, value));
    return new Facts(all, others, meanings);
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

  /** Whether there are several subjects, and each has their own answer to a fact. */
  public boolean isAnsweredForEach(String fact) {
    if (others.isEmpty() || (Meanings.FAMILY_DETAILS.contains(fact) && !values.containsKey(fact))) {
      return false;
    }
    Meaning meaning = meanings.of(fact);
    return meaning == Meaning.INCIDENT_DATE
        ? values.containsKey(fact)
        : !meaning.isShared() && others.values().stream().allMatch(own -> own.containsKey(fact));
  }

  /** Returns what may be said of each subject: {@link #bySubject} without another person's date. */
  public Map<String, Facts> statedBySubject() {
    Map<String, Value> undated = new HashMap<>(values);
    idsOf(Meaning.INCIDENT_DATE).forEach(undated::remove);
    Map<String, Facts> subjects = bySubject();
    others.forEach((member, own) -> subjects.put(member, ofFurtherSubject(undated).with(own)));
    return subjects;
  }

  /**
   * Returns each subject's facts by member id, as the rules read them. If no date of the incident
   * was entered for someone, their deadlines count from the case's.
   */
  public Map<String, Facts> bySubject() {
    Map<String, Facts> subjects = new LinkedHashMap<>();
    subjects.put(FIRST_SUBJECT, new Facts(values, Map.of(), meanings));
    others.forEach((member, own) -> subjects.put(member, ofFurtherSubject(values).with(own)));
    return subjects;
  }
}
