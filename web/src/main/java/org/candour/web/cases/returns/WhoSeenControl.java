package org.candour.web.cases.returns;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.SeenSubjects;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * The checkboxes for who was seen, which a chronology's entry has if there are several subjects.
 */
record WhoSeenControl(SeenSubjects subjects) {
  static final String NAME = "who-seen";
  private static final String NOT_KNOWN = "not-known";
  private static final Value YES = new Value.YesNo(true);

  List<Question.Pick> options(FormData data) {
    if (!subjects.several()) {
      return List.of();
    }
    Map<String, String> labels = new LinkedHashMap<>(subjects.labels());
    labels.put(NOT_KNOWN, "The record does not say who");
    return labels.entrySet().stream()
        .map(
            label ->
                new Question.Pick(
                    label.getKey(),
                    Sentence.capitalise(label.getValue()),
                    data.all(NAME).contains(label.getKey())))
        .toList();
  }

  FormData prefill(FormData data, Map<String, Value> entry) {
    if (!subjects.several()
        && subjects.labels().keySet().stream()
            .anyMatch(member -> !subjects.saw(entry, member).orElse(true))) {
      // A yes for a former subject must not become a sighting of the one who remains.
      return data.with(ChronologyPage.ENTRY + Chronology.SEEN, "no");
    }
    return data.with(
        NAME, subjects.isUnattributed(entry) ? List.of(NOT_KNOWN) : Chronology.whoSeen(entry));
  }

  Optional<FieldError> error(FormData data, Map<String, Value> entry) {
    List<String> who = data.all(NAME);
    if (!who.isEmpty() && !entry.getOrDefault(Chronology.SEEN, YES).equals(YES)) {
      return Optional.of(FieldError.input(NAME, "Answer “Yes”, or clear who was seen"));
    }
    boolean valid =
        who.isEmpty()
            ? !subjects.isUnattributed(entry)
            : who.equals(List.of(NOT_KNOWN)) || subjects.labels().keySet().containsAll(who);
    return valid
        ? Optional.empty()
        : Optional.of(
            FieldError.input(NAME, "Select either who was seen or “The record does not say who”"));
  }

  /** Returns the entry with who was seen. */
  static Map<String, Value> apply(FormData data, Map<String, Value> entry) {
    List<String> who = data.all(NAME);
    Map<String, Value> cells = new HashMap<>(entry);
    if (!who.isEmpty()) {
      cells.putAll(
          who.contains(NOT_KNOWN) ? Map.of(Chronology.SEEN, YES) : Chronology.sightingOf(who));
    }
    return cells;
  }
}
