package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.text.FormattedEntry;

/** Sets out an entry and its answers in full. */
final class EntryPassages {
  private EntryPassages() {}

  static RecordSection section(
      FormattedEntry entry, String titleSuffix, List<RecordLine> answers, List<Topic> topics) {
    List<RecordLine> content = new ArrayList<>();
    entry.sentences().forEach(sentence -> content.add(RecordLine.of(new Passage.Words(sentence))));
    content.addAll(answers);
    return new RecordSection(
        "Entry " + entry.entry().sequence() + ": " + entry.title() + titleSuffix,
        true,
        entry.when() + ". Recorded by " + entry.by() + ".",
        entry.later().stream().<Passage>map(Passage.Words::new).toList(),
        content,
        topics);
  }

  /** A chronology or a group is a table with every row; anything else is a single answer. */
  static Passage passage(Field field, Value value) {
    if (!(value.open() instanceof Value.Rows table) || table.rows().isEmpty()) {
      return new Passage.Answer(field.label(), field.displayText(value));
    }
    List<Field> columns = columns(field, table);
    return new Passage.Table(
        field.label(),
        columns.stream().map(Field::label).toList(),
        table.rows().stream().map(row -> cells(columns, row)).toList());
  }

  /** The field's columns, then any others that were stored: nothing held may be dropped. */
  static List<Field> columns(Field field, Value.Rows table) {
    Map<String, Field> columns = new LinkedHashMap<>();
    field.parts().forEach(part -> columns.put(part.field().id(), part.field()));
    for (Map<String, Value> row : table.rows()) {
      for (String id : row.keySet()) {
        columns.computeIfAbsent(id, key -> Field.ofPersonal(key, key, FieldKind.TEXT));
      }
    }
    return List.copyOf(columns.values());
  }

  private static List<String> cells(List<Field> columns, Map<String, Value> row) {
    return columns.stream()
        .map(
            column -> Optional.ofNullable(row.get(column.id())).map(column::displayText).orElse(""))
        .toList();
  }

  static Stream<String> names(Field field, Value value) {
    if (value.open() instanceof Value.Rows table) {
      return columns(field, table).stream()
          .flatMap(
              column ->
                  table.rows().stream()
                      .flatMap(row -> Stream.ofNullable(row.get(column.id())))
                      .flatMap(cell -> names(column, cell)));
    }
    return value.open() instanceof Value.Text text && field.meaning().namesAnyone()
        ? Arrays.stream(text.text().split("[;\\n]")).map(String::strip)
        : Stream.empty();
  }
}
