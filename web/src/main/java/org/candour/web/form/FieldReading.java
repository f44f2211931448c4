package org.candour.web.form;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.form.Field;
import org.candour.form.FieldKind;

/**
 * The result of parsing one form field.
 *
 * @param value the value; empty if the field was left blank
 * @param wrong the error message if the input was invalid
 */
public record FieldReading(Optional<Value> value, Optional<String> wrong) {
  /** The form value for "not known". */
  public static final String NOT_KNOWN = "not-known";

  private static final String NOT_KNOWN_LABEL = "Not known";

  static FieldReading of(Value value) {
    return new FieldReading(Optional.of(value), Optional.empty());
  }

  static FieldReading nothing() {
    return new FieldReading(Optional.empty(), Optional.empty());
  }

  static FieldReading wrong(String says) {
    return new FieldReading(Optional.empty(), Optional.of(says));
  }

  /** Parses the field that has the given name in the form. */
  public static FieldReading of(String name, Field field, Submitted said) {
    FieldReading plain = plain(name, field, said);
    boolean unknown = said.is(name + "-unknown", "yes") && !plain.equals(of(new Value.NotKnown()));
    boolean none = field.none().isPresent() && said.is(name + "-none", "yes");
    if (unknown && none) {
      return both(field, "“" + field.none().orElse("") + "” is chosen", NOT_KNOWN_LABEL);
    }
    if (unknown) {
      return plain.equals(nothing())
          ? of(new Value.NotKnown())
          : both(field, "is answered", NOT_KNOWN_LABEL);
    }
    return none ? none(plain, field) : plain;
  }

  private static FieldReading none(FieldReading plain, Field field) {
    return plain.equals(nothing())
        ? of(new Value.Nil())
        : both(field, "is answered", field.none().orElse(""));
  }

  /** Reports two conflicting answers to one question, which only the user can resolve. */
  private static FieldReading both(Field field, String one, String other) {
    String which =
        one.startsWith("“") ? "For “" + field.label() + "” " : "“" + field.label() + "” ";
    return wrong(which + one + ", and “" + other + "” is chosen too. Keep one of them");
  }

  private static FieldReading plain(String name, Field field, Submitted said) {
    return switch (field.kind()) {
      case DAY -> day(name, field, said);
      case MOMENT -> moment(field, Dated.read(name, said));
      case GROUP, CHRONOLOGY -> Entries.read(name, field, said);
      default -> text(field, said.text(name));
    };
  }

  /** Parses a full date, or a partial one: a year, or a year and month. */
  private static FieldReading day(String name, Field field, Submitted said) {
    Question.Parts parts = Question.Parts.of(name, said);
    if (parts.year().isEmpty() || (parts.month().isEmpty() && !parts.day().isEmpty())) {
      return (parts.day() + parts.month() + parts.year()).isEmpty()
          ? nothing()
          : wrong("“" + field.label() + "” must have a year, and a month if it has a day");
    }
    boolean whole = !parts.day().isEmpty();
    String month = parts.month().isEmpty() ? "1" : parts.month();
    Dated dated = Dated.of(whole ? parts.day() : "1", month, parts.year(), "");
    return whole || dated.when().isEmpty()
        ? moment(field, dated)
        : of(partly(dated.when().get().day(), !parts.month().isEmpty()));
  }

  private static Value partly(LocalDate first, boolean month) {
    return new Value.Partly(
        first.getYear(), month ? Optional.of(first.getMonthValue()) : Optional.empty());
  }

  private static FieldReading moment(Field field, Dated dated) {
    return dated.wrong().isPresent()
        ? wrong("“" + field.label() + "” " + dated.wrong().get())
        : dated.when().map(w -> of(new Value.Moment(w))).orElse(nothing());
  }

  private static FieldReading text(Field field, String text) {
    if (text.isEmpty()) {
      return nothing();
    }
    if (text.equals(NOT_KNOWN) && offersNotKnown(field)) {
      return of(new Value.NotKnown());
    }
    return field.kind().read(text).map(FieldReading::of).orElseGet(() -> wrong(asked(field)));
  }

  /** Whether "not known" is one of the buttons and no framework option has the same id. */
  private static boolean offersNotKnown(Field field) {
    return (field.kind() == FieldKind.YES_NO || field.kind() == FieldKind.CHOICE)
        && field.options().stream().noneMatch(o -> o.id().equals(NOT_KNOWN));
  }

  private static String asked(Field field) {
    return "“"
        + field.label()
        + "” "
        + (field.kind() == FieldKind.NUMBER
            ? "must be a whole number"
            : "takes yes, no or not known");
  }
}
