package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.contacts.ContactFields;

/** One answer or cell, which is sought in free text while any of its topics is left out. */
record RecordedDetail(List<Topic> topics, Meaning meaning, Value value) {
  static Stream<RecordedDetail> in(List<Topic> topics, Field field, Value value) {
    if (field.id().equals(ContactFields.ADVOCATE) && value.open() instanceof Value.Text advocate) {
      // One answer holds a name, an organisation and a number, and each can be repeated alone.
      String names = advocate.text().replaceAll("[,()\\d]+| (at|from|of) ", ";");
      return Stream.of(
          new RecordedDetail(topics, Meaning.UNKNOWN, advocate),
          new RecordedDetail(topics, Meaning.NAME, new Value.Text(names)));
    }
    if (!(value.open() instanceof Value.Rows table)) {
      return Stream.of(new RecordedDetail(topics, QuestionTopics.meaningOf(field), value.open()));
    }
    return EntryPassages.columns(field, table).stream()
        .flatMap(
            column ->
                table.rows().stream()
                    .flatMap(row -> Stream.ofNullable(row.get(column.id())))
                    .flatMap(cell -> in(topics, column, cell)));
  }

  /** Returns it without the sentences that remain once a restricted quotation has been removed. */
  RecordedDetail without(Passage remainder) {
    if (!(value instanceof Value.Text text)) {
      return this;
    }
    String removed =
        DetailSearch.SENTENCE_END
            .splitAsStream(text.text())
            .filter(
                sentence ->
                    RecordSection.texts(remainder).noneMatch(open -> open.contains(sentence)))
            .collect(Collectors.joining("\n"));
    return new RecordedDetail(topics, meaning, new Value.Text(removed));
  }

  boolean isRestricted() {
    return topics.stream().anyMatch(topic -> topic.kind() == Topic.Kind.RESTRICTED);
  }
}
