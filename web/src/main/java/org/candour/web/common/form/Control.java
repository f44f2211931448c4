package org.candour.web.common.form;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.time.EventTime;

/**
 * One field of a form: how its text becomes a value, and what makes it invalid. Its wording is in
 * the template, and rules about its meaning are in the engine. Immutable, so it can be a constant.
 */
public final class Control<T> {
  private final String name;
  private final Function<FormData, Reading<T>> reader;

  /** A field that was left blank has neither a value nor an error. */
  private record Reading<T>(Optional<T> value, Optional<String> error) {
    static <T> Reading<T> of(Optional<T> value) {
      return new Reading<>(value, Optional.empty());
    }

    static <T> Reading<T> invalid(String message) {
      return new Reading<>(Optional.empty(), Optional.of(message));
    }
  }

  private Control(String name, Function<FormData, Reading<T>> reader) {
    this.name = name;
    this.reader = reader;
  }

  /** Text whose length the service checks. */
  public static Control<String> text(String name) {
    return new Control<>(
        name, data -> Reading.of(Optional.of(data.text(name)).filter(text -> !text.isEmpty())));
  }

  /** Text of limited length. The label begins its error, as in "The reason". */
  public static Control<String> text(String name, String label, int maxLength) {
    return text(name)
        .check(
            text -> TextInput.length(text) <= maxLength,
            String.format(Locale.UK, "%s must be %,d characters or fewer", label, maxLength));
  }

  public static Control<String> narrative(String name, String label) {
    return text(name, label, FieldKind.LONGEST_NARRATIVE);
  }

  /** A date, with its time if one is entered. */
  public static Control<EventTime> dateTime(String name, String label) {
    return new Control<>(
        name,
        data -> {
          DateInput date = DateInput.read(name, data);
          return new Reading<>(date.when(), date.error().map(error -> label + " " + error));
        });
  }

  public static Control<LocalDate> date(String name, String label) {
    return dateTime(name, label).map(EventTime::day);
  }

  /** A required choice. The message is for no answer, and for one that was not offered. */
  public static <T> Control<T> choice(
      String name, Collection<T> options, Function<T, String> code, String message) {
    return text(name)
        .parse(
            text -> options.stream().filter(option -> code.apply(option).equals(text)).findFirst(),
            message)
        .required(message);
  }

  public static Control<String> choice(String name, Collection<String> codes, String message) {
    return choice(name, codes, code -> code, message);
  }

  /** A checkbox whose value is "yes". Requiring it means that it must be ticked. */
  public static Control<Boolean> checkbox(String name) {
    return new Control<>(
        name, data -> Reading.of(data.is(name, "yes") ? Optional.of(true) : Optional.empty()));
  }

  /** A group of checkboxes, which is blank if none is ticked. */
  public static Control<List<String>> checkboxes(String name) {
    return new Control<>(
        name, data -> Reading.of(Optional.of(data.all(name)).filter(ticked -> !ticked.isEmpty())));
  }

  /** A question of a framework. */
  public static Control<Value> of(String name, Field field) {
    return new Control<>(
        name,
        data -> {
          ParsedField parsed = ParsedField.of(name, field, data);
          return new Reading<>(parsed.value(), parsed.error());
        });
  }

  public Control<T> required(String message) {
    return new Control<>(
        name,
        reader.andThen(
            reading ->
                reading.value().isEmpty() && reading.error().isEmpty()
                    ? Reading.invalid(message)
                    : reading));
  }

  public Control<T> check(Predicate<T> valid, String message) {
    return parse(value -> Optional.of(value).filter(valid), message);
  }

  /** Converts the value. An empty result is an error with this message. */
  public <R> Control<R> parse(Function<T, Optional<R>> parser, String message) {
    return new Control<>(
        name,
        reader.andThen(
            reading -> {
              Optional<R> parsed = reading.value().flatMap(parser);
              return reading.value().isPresent() && parsed.isEmpty()
                  ? Reading.invalid(message)
                  : new Reading<>(parsed, reading.error());
            }));
  }

  public <R> Control<R> map(Function<T, R> mapper) {
    return new Control<>(
        name,
        reader.andThen(reading -> new Reading<>(reading.value().map(mapper), reading.error())));
  }

  /** Treats the field as blank and valid unless the condition holds. Call it last. */
  public Control<T> onlyIf(Predicate<FormData> condition) {
    return new Control<>(
        name, data -> condition.test(data) ? reader.apply(data) : Reading.of(Optional.empty()));
  }

  public String name() {
    return name;
  }

  /** Returns the value, or empty if the field is blank or invalid. */
  public Optional<T> find(FormData data) {
    return reader.apply(data).value();
  }

  /** Returns the value of a required field in a valid form. */
  public T get(FormData data) {
    return find(data).orElseThrow();
  }

  public Optional<FieldError> error(FormData data) {
    return reader.apply(data).error().map(message -> FieldError.input(name, message));
  }
}
