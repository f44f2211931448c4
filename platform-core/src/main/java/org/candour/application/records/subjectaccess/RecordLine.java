package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.ContactPatterns;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.engine.protections.RestrictedContent;

/**
 * One passage of a record, with what decides whether the redacted copy has it.
 *
 * @param unrestricted what remains of it if it quotes restricted material
 * @param identifying whether it is only a name, address, date or number, which a twin may share
 * @param structured whether it is only a name, contact detail, date, number or chosen option
 */
record RecordLine(
    Passage passage,
    List<Topic> topics,
    Optional<Passage> unrestricted,
    boolean identifying,
    boolean structured) {
  static RecordLine of(Passage passage) {
    return new RecordLine(passage, List.of(), Optional.empty(), false, false);
  }

  static RecordLine of(Field field, Value value, List<Topic> topics) {
    Meaning meaning = QuestionTopics.meaningOf(field);
    boolean identifying =
        (field.kind() != FieldKind.NARRATIVE
                && (meaning.identifiesSubject() || meaning == Meaning.ADDRESS))
            || ContactPatterns.isContactDetail(value.displayText());
    return new RecordLine(
        EntryPassages.passage(field, value),
        topics,
        Optional.empty(),
        identifying && !topics.isEmpty(),
        isStructured(field, value));
  }

  private static boolean isStructured(Field field, Value value) {
    Meaning meaning = QuestionTopics.meaningOf(field);
    if (value.open() instanceof Value.Text) {
      return field.kind() == FieldKind.TEXT
          && (meaning.namesAnyone()
              || meaning.identifiesSubject()
              || QuestionTopics.locates(field));
    }
    return !(value.open() instanceof Value.Rows) && meaning != Meaning.OTHER_AREA;
  }

  RecordLine restricted(Topic restriction, Optional<Passage> remainder) {
    return new RecordLine(
        passage,
        Stream.concat(topics.stream(), Stream.of(restriction)).toList(),
        remainder,
        false,
        structured);
  }

  /** Returns what is printed, with its label if it is restricted. */
  List<Passage> printed() {
    return topics.stream().anyMatch(topic -> topic.kind() == Topic.Kind.RESTRICTED)
        ? labelled(passage)
        : List.of(passage);
  }

  /** A table's name is not printed, so its label goes above it. */
  static List<Passage> labelled(Passage restricted) {
    if (restricted instanceof Passage.Answer answer) {
      return List.of(new Passage.Answer(label(answer.question()), answer.text()));
    }
    String name = restricted instanceof Passage.Table table ? table.name() : "Quotation";
    return List.of(new Passage.Words(label(name)), restricted);
  }

  private static String label(String name) {
    return name.endsWith(RestrictedContent.LABEL) ? name : name + RestrictedContent.LABEL;
  }
}
