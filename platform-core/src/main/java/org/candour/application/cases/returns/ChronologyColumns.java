package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.imports.ImportColumn;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;

/** The columns that a chronology is imported from, with the headings that agencies use for them. */
final class ChronologyColumns {
  /** These ids contain an underscore, so that they cannot clash with a policy's columns. */
  static final String END_DATE = "end_date";

  static final String END_TIME = "end_time";
  static final String SEQUENCE = "sequence_number";

  /** Finds a source that is not imported, because it can still mark an author's note. */
  static final ImportColumn UNMATCHED_SOURCE =
      ImportColumn.optional(Chronology.SOURCE, "Source", "source of *");

  private static final Map<String, String> ALIASES =
      Map.of(
          Chronology.DAY,
          "date, start date, event date, date of event, contact date, date of contact, incident date,"
              + " date of incident, date time, date and time, dates, when, timestamp, date from,"
              + " date of event *, date of contact *, date of visit, visit date, date of entry,"
              + " entry date, date of call, call date, date of appointment, appointment date,"
              + " note date, date of note, date recorded, date of record",
          Chronology.TIME,
          "start time, event time, contact time, time of *",
          Chronology.SOURCE,
          "source of *, record, recorded in, where recorded, system",
          Chronology.EVENT,
          "what happened, significant event, events, event details, event description, details,"
              + " description, details of *, description of *, summary, summary of *, contact,"
              + " incident, significant event *, case note, event *, contact *, * details",
          Chronology.MEANING,
          "comment, comments, analysis, significance, what it means, action, action taken, actions,"
              + " what was done, outcome, response, response or outcome, response outcome, notes",
          Chronology.SEEN,
          "seen, child seen, adult seen, person seen, subject seen, was the child seen,"
              + " was the adult seen, was the person seen, who was seen",
          Chronology.KEY_EVENT,
          "key, key event");

  private ChronologyColumns() {}

  static List<ImportColumn> of(Field chronology) {
    List<ImportColumn> columns = new ArrayList<>();
    for (GroupSubfield part : chronology.parts()) {
      Field field = part.field();
      String aliases = ALIASES.get(field.id());
      columns.add(
          new ImportColumn(
              field.id(),
              field.label(),
              part.needed(),
              aliases == null ? List.of() : List.of(aliases.split(", ", -1)),
              field.kind() == FieldKind.NARRATIVE,
              List.of()));
    }
    columns.add(ImportColumn.optional(END_DATE, "End date", "date to", "finish date"));
    columns.add(ImportColumn.optional(END_TIME, "End time", "finish time"));
    columns.add(
        ImportColumn.optional(SEQUENCE, "Order within a day", "sequence", "seq", "event ref"));
    return columns;
  }
}
