package org.candour.web.common.form;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;

/**
 * The result of parsing one form field.
 *
 * @param value the value; empty if the field was left blank
 * @param error the error message if the input was invalid
 */
public record ParsedField(Optional<Value> value, Optional<String> error) {
  /** The form value for "not known". */
  public static final String NOT_KNOWN = "not-known";

  private static final String NOT_KNOWN_LABEL = "Not known";

  static ParsedField of(Value value) {
    return new ParsedField(Optional.of(value), Optional.empty());
  }

  public static ParsedField empty() {
    return new ParsedField(Optional.empty(), Optional.empty());
  }

  static ParsedField error(String message) {
    return new ParsedField(Optional.empty(), Optional.of(message));
  }

  /** Parses the field that has the given name in the form. */
  public static ParsedField of(String name, Field field, FormData formData) {
    ParsedField answer = parseValue(name, field, formData);
    boolean unknown =
        formData.is(name + "-unknown", "yes") && !answer.equals(of(new Value.NotKnown()));
    boolean none = field.none().isPresent() && formData.is(name + "-none", "yes");
    if (unknown && none) {
      return conflict(field, "“" + field.none().orElse("") + "” is chosen", NOT_KNOWN_LABEL);
    }
    if (unknown) {
      return answer.equals(empty())
          ? of(new Value.NotKnown())
          : conflict(field, "is answered", NOT_KNOWN_LABEL);
    }
    return none ? none(answer, field) : answer;
  }

  private static ParsedField none(ParsedField answer, Field field) {
    return answer.equals(empty())
        ? of(new Value.Nil())
        : conflict(field, "is answered", field.none().orElse(""));
  }

  /** Reports two conflicting answers to one question, which only the user can resolve. */
  private static ParsedField conflict(Field field, String firstAnswer, String other) {
    String prefix =
        firstAnswer.startsWith("“") ? "For “" + field.label() + "” " : "“" + field.label() + "” ";
    return error(
        prefix + firstAnswer + ", and “" + other + "” is also selected. Remove one of them");
  }

  private static ParsedField parseValue(String name, Field field, FormData formData) {
    return switch (field.kind()) {
      case DAY -> day(name, field, formData);
      case MOMENT -> moment(field, DateInput.read(name, formData));
      case GROUP, CHRONOLOGY -> RepeatingGroupRows.read(name, field, formData);
      default -> text(field, formData.text(name));
    };
  }

  /** Parses a full date, or a partial one: a year, or a year and month. */
  private static ParsedField day(String name, Field field, FormData formData) {
    Question.Parts parts = Question.Parts.of(name, formData);
    if (parts.year().isEmpty() || (parts.month().isEmpty() && !parts.day().isEmpty())) {
      return (parts.day() + parts.month() + parts.year()).isEmpty()
          ? empty()
          : error("“" + field.label() + "” must have a year, and a month if it has a day");
    }
    boolean hasDay = !parts.day().isEmpty();
    String month = parts.month().isEmpty() ? "1" : parts.month();
    DateInput dateInput = DateInput.of(hasDay ? parts.day() : "1", month, parts.year(), "");
    return hasDay || dateInput.when().isEmpty()
        ? moment(field, dateInput)
        : of(partialDate(dateInput.when().get().day(), !parts.month().isEmpty()));
  }

  private static Value partialDate(LocalDate first, boolean month) {
    return new Value.Partly(
        first.getYear(), month ? Optional.of(first.getMonthValue()) : Optional.empty());
  }

  private static ParsedField moment(Field field, DateInput dateInput) {
    return dateInput.error().isPresent()
        ? error("“" + field.label() + "” " + dateInput.error().get())
        : dateInput.when().map(w -> of(new Value.Moment(w))).orElse(empty());
  }

  private static ParsedField text(Field field, String text) {
    if (text.isEmpty()) {
      return empty();
    }
    if (text.equals(NOT_KNOWN) && offersNotKnown(field)) {
      return of(new Value.NotKnown());
    }
    return field.read(text).map(ParsedField::of).orElseGet(() -> error(formatMessage(field)));
  }

  /** Whether "not known" is one of the buttons and no framework option has the same id. */
  private static boolean offersNotKnown(Field field) {
    return (field.kind() == FieldKind.YES_NO || field.kind() == FieldKind.CHOICE)
        && field.options().stream().noneMatch(o -> o.id().equals(NOT_KNOWN));
  }

  static String formatMessage(Field field) {
    return "“" + field.label() + "” " + field.kind().describeRequirement(field.options());
  }
}
