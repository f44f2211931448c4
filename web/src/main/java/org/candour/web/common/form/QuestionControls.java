package org.candour.web.common.form;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.time.EventTime;

/** Controls whose errors quote their question, as those of a framework's questions do. */
public final class QuestionControls {
  private QuestionControls() {}

  public static Field question(String name, String label, FieldKind kind) {
    return new Field(name, label, Optional.empty(), kind, List.of(), true);
  }

  public static Field question(String name, String label, List<Option> options) {
    return new Field(name, label, Optional.empty(), FieldKind.CHOICE, options, true);
  }

  /** Accepts any answer of the question's kind, including part of a date. */
  public static Control<Value> answer(String name, Field question) {
    String message = ParsedField.formatMessage(question);
    return Control.of(name, question).check(value -> question.validate(value).isEmpty(), message);
  }

  public static Control<Value> optional(Field question) {
    return answer(question.id(), question)
        .check(value -> !(value instanceof Value.Partly), "Enter the day, month and year");
  }

  public static Control<Value> required(Field question) {
    String verb = question.kind() == FieldKind.CHOICE ? "Select" : "Enter";
    String message = verb + " an answer for “" + question.label() + "”";
    return optional(question)
        .check(value -> !(value instanceof Value.NotKnown), message)
        .required(message);
  }

  public static Optional<LocalDate> day(Value answer) {
    return answer.moment().map(EventTime::day);
  }

  /** Parses a count, version or sequence number. Anything else is 0, which matches no entry. */
  public static int numberOrZero(String text) {
    return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
  }
}
