package org.candour.engine.audit;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.GroupSubfield;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.domain.time.EventTime;

/**
 * The answers that audit events hold. Each list repeats the wording, so that an entry is complete
 * in an export.
 */
public final class AuditFields {
  public static final String QUESTIONS = "audit-question-list";
  public static final String GRADES = "audit-grades";
  public static final String NAME = "audit-subject-name";
  public static final String BORN = "audit-subject-born";
  public static final String NUMBER = "audit-subject-number";
  public static final String ANSWERS = "audit-form";
  public static final String CONCERN = "audit-concern";
  public static final String SHARED_WITH = "concern-shared-with";
  public static final String SHARED_ON = "concern-shared-on";
  public static final String ACTION = "concern-action";

  private static final String ID = "id";
  private static final String QUESTION = "question";
  private static final String KIND = "kind";
  private static final String ANSWER = "answer";
  private static final String EVIDENCE = "evidence";
  private static final String IMPROVEMENT = "improvement";

  /** Every field, in the order in which the history shows them. */
  public static final List<Field> ALL =
      List.of(
          group(
              QUESTIONS,
              "Questions",
              field(QUESTION, "Question", FieldKind.NARRATIVE),
              field(KIND, "Type", FieldKind.TEXT)),
          field(GRADES, "Grades", FieldKind.NARRATIVE),
          field(NAME, "Name", FieldKind.TEXT),
          field(BORN, "Date of birth", FieldKind.DAY),
          field(NUMBER, "NHS or record number", FieldKind.TEXT),
          group(
              ANSWERS,
              "Answers",
              field(QUESTION, "Question", FieldKind.NARRATIVE),
              field(ANSWER, "Answer", FieldKind.NARRATIVE),
              field(EVIDENCE, "Evidence", FieldKind.NARRATIVE),
              field(IMPROVEMENT, "To improve", FieldKind.NARRATIVE)),
          field(CONCERN, "Concern", FieldKind.NARRATIVE),
          field(SHARED_WITH, "Shared with", FieldKind.TEXT),
          field(SHARED_ON, "Date shared", FieldKind.DAY),
          field(ACTION, "What was done", FieldKind.NARRATIVE));

  private AuditFields() {}

  private static Field field(String id, String label, FieldKind kind) {
    return Field.ofPersonal(id, label, kind);
  }

  /** Returns a built-in group of optional parts. */
  public static Field group(String id, String label, Field... parts) {
    return new Field(
            id,
            label,
            Optional.empty(),
            FieldKind.GROUP,
            List.of(),
            true,
            Optional.empty(),
            false,
            Stream.of(parts).map(part -> new GroupSubfield(part, false)).toList(),
            false)
        .upTo(Field.HIGHEST_MAX_ROWS);
  }

  /** Returns the answers of an event that sets these questions and grades. */
  public static Map<String, Value> of(List<AuditQuestion> questions, List<String> grades) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(
        QUESTIONS,
        new Value.Rows(
            questions.stream()
                .map(
                    question -> {
                      Map<String, Value> row = row(question);
                      put(row, KIND, question.kind().label());
                      return row;
                    })
                .toList()));
    put(answers, GRADES, String.join("\n", grades));
    return answers;
  }

  /** Returns the answers of a form or a moderation, in the order of the questions. */
  public static Map<String, Value> of(
      List<AuditQuestion> questions, Map<String, AuditAnswer> given) {
    List<Map<String, Value>> rows = new ArrayList<>();
    for (AuditQuestion question : questions) {
      AuditAnswer answer =
          given.getOrDefault(question.id(), AuditAnswer.BLANK).withoutUnit(question);
      if (!answer.equals(AuditAnswer.BLANK)) {
        Map<String, Value> row = row(question);
        put(row, ANSWER, answer.answer());
        put(row, EVIDENCE, answer.evidence());
        put(row, IMPROVEMENT, answer.improvement());
        rows.add(row);
      }
    }
    return Map.of(ANSWERS, new Value.Rows(rows));
  }

  private static Map<String, Value> row(AuditQuestion question) {
    Map<String, Value> row = new HashMap<>();
    put(row, ID, question.id());
    put(row, QUESTION, question.text());
    return row;
  }

  /** Adds text unless it is empty. */
  public static void put(Map<String, Value> answers, String key, String text) {
    if (!text.isEmpty()) {
      answers.put(key, new Value.Text(text));
    }
  }

  public static List<AuditQuestion> questions(JournalEvent event) {
    return rows(event, QUESTIONS).stream()
        .map(
            row ->
                new AuditQuestion(
                    text(row, ID),
                    text(row, QUESTION),
                    Stream.of(AuditQuestion.Kind.values())
                        .filter(kind -> kind.label().equals(text(row, KIND)))
                        .findFirst()
                        .orElse(AuditQuestion.Kind.OPEN)))
        .toList();
  }

  public static List<String> grades(JournalEvent event) {
    return text(event.answers(), GRADES).lines().toList();
  }

  /**
   * Returns the answers of a form or a moderation by question id; none if they are erased or
   * withheld.
   */
  public static Map<String, AuditAnswer> answers(JournalEvent event) {
    Map<String, AuditAnswer> answers = new LinkedHashMap<>();
    for (Map<String, Value> row : rows(event, ANSWERS)) {
      answers.put(
          text(row, ID),
          new AuditAnswer(text(row, ANSWER), text(row, EVIDENCE), text(row, IMPROVEMENT)));
    }
    return answers;
  }

  private static List<Map<String, Value>> rows(JournalEvent event, String key) {
    return event.answers().getOrDefault(key, new Value.Nil()).open() instanceof Value.Rows rows
        ? rows.rows()
        : List.of();
  }

  /** Returns an answer as text; empty if there is none. */
  public static String text(Map<String, Value> answers, String key) {
    return Optional.ofNullable(answers.get(key)).map(Value::displayText).orElse("");
  }

  public static Optional<LocalDate> day(Map<String, Value> answers, String key) {
    return Optional.ofNullable(answers.get(key)).flatMap(Value::moment).map(EventTime::day);
  }

  /** Returns the id of the question that a row of an audit's answers is about. */
  public static Optional<String> questionOf(Map<String, Value> row) {
    return Optional.of(text(row, ID)).filter(id -> !id.isEmpty() && row.containsKey(QUESTION));
  }
}
