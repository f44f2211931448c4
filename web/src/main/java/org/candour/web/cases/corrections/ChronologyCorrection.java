package org.candour.web.cases.corrections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.engine.family.SeenSubjects;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;

/** The correction of a chronology in which who was seen is typed, since yes or no would lose it. */
record ChronologyCorrection(Field field, Value current, SeenSubjects subjects) {
  private static final List<Value> PLAIN =
      List.of(new Value.YesNo(true), new Value.YesNo(false), new Value.NotKnown());

  static Optional<ChronologyCorrection> of(Field field, Value current, SeenSubjects subjects) {
    boolean named =
        entries(current).stream().anyMatch(entry -> !Chronology.whoSeen(entry).isEmpty());
    return Chronology.asksWhoSeen(field) && (subjects.several() || named)
        ? Optional.of(new ChronologyCorrection(field, current, subjects))
        : Optional.empty();
  }

  private static List<Map<String, Value>> entries(Value answer) {
    return answer.open() instanceof Value.Rows table ? table.rows() : List.of();
  }

  Field asked() {
    return new Field(
            field.id(),
            field.label(),
            field.hint(),
            field.kind(),
            field.options(),
            true,
            field.none(),
            false,
            field.parts().stream().map(this::column).toList(),
            false)
        .upTo(field.maxRows());
  }

  private GroupSubfield column(GroupSubfield part) {
    return part.field().id().equals(Chronology.SEEN)
        ? new GroupSubfield(
            new Field(
                Chronology.SEEN,
                part.field().label(),
                Optional.of(subjects.instruction()),
                FieldKind.TEXT,
                List.of(),
                true),
            false)
        : part;
  }

  FormData prefill(String prefix) {
    return FormPrefill.with(
        prefix, List.of(asked()), Map.of(field.id(), subjects.worded(field, current)));
  }

  FormAnswers read(String prefix, FormData data) {
    FormAnswers typed = FormAnswers.read(prefix, List.of(asked()), data);
    if (!(typed.values().get(field.id()) instanceof Value.Rows table)) {
      return typed;
    }
    List<Map<String, Value>> entries = new ArrayList<>();
    for (Map<String, Value> row : table.rows()) {
      Map<String, Value> entry = new HashMap<>(row);
      entries.add(entry);
      if (row.get(Chronology.SEEN) instanceof Value.Text words) {
        Optional<Map<String, Value>> cells = cells(words);
        if (cells.isEmpty()) {
          return new FormAnswers(
              Map.of(),
              List.of(
                  FieldError.input(
                      prefix + field.id(),
                      "Entry " + entries.size() + ": " + subjects.question(words.text()))));
        }
        entry.putAll(cells.get());
      }
    }
    return new FormAnswers(Map.of(field.id(), new Value.Rows(entries)), typed.errors());
  }

  private Optional<Map<String, Value>> cells(Value.Text words) {
    return PLAIN.stream()
        .filter(plain -> plain.displayText().equalsIgnoreCase(words.text()))
        .findFirst()
        .map(plain -> Map.of(Chronology.SEEN, plain))
        .or(() -> subjects.read(words.text()))
        .or(() -> unchanged(words));
  }

  /** A former subject has no name to read, so the words that were shown keep their meaning. */
  private Optional<Map<String, Value>> unchanged(Value.Text words) {
    return entries(current).stream()
        .filter(entry -> words.equals(subjects.worded(entry).get(Chronology.SEEN)))
        .findFirst()
        .map(entry -> Chronology.sightingOf(Chronology.whoSeen(entry)));
  }
}
