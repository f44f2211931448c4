package org.candour.web.cases.returns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.text.CorrectedEntry;

/** The chronology submitted with a case entry, with any corrections applied. */
record SentChronology(CaseView view, JournalEntry entry, Field field, Value value) {

  /**
   * Returns the chronology of the entry with the given sequence number, or empty if there is none
   * that the user may see.
   */
  static Optional<SentChronology> at(CaseView view, long sequence) {
    return view.history().stream()
        .filter(entry -> entry.sequence() == sequence)
        .flatMap(
            entry ->
                view.formatter().fields(entry).stream()
                    .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
                    .map(
                        field ->
                            new SentChronology(
                                view, entry, field, correctedValue(view, entry, field))))
        .findFirst();
  }

  private static Value correctedValue(CaseView view, JournalEntry entry, Field field) {
    return new CorrectedEntry(entry, view.history())
        .answers()
        .getOrDefault(field.id(), new Value.NotKnown());
  }

  List<Map<String, Value>> entries() {
    return view.seenSubjects().worded(field, value) instanceof Value.Rows rows
        ? rows.rows()
        : List.of();
  }
}
