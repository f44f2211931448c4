package org.candour.config.builder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.form.FormField;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormSubmission;
import org.candour.config.parser.InformalInputNormaliser;
import org.candour.domain.form.TextInput;

/** What a user entered on a builder form, what the form first showed, and the errors found. */
final class Entries {
  private static final int MORE_ROWS = 3;
  private static final int MAX_NEW_ROWS = 60;

  private static final Pattern AMOUNT =
      Pattern.compile("(\\d+) (working day|day|week|month|hour)s?");

  private final PolicyFormSubmission submission;
  private final FormValues initial;
  private final List<PolicyFieldError> errors = new ArrayList<>();

  /**
   * A row of a list.
   *
   * @param id the id of the entry in the policy; empty for a new row
   */
  record RowKey(String prefix, String id) {
    String field(String name) {
      return prefix + "." + name;
    }

    boolean isNew() {
      return id.isEmpty();
    }
  }

  Entries(PolicyFormSubmission submission, FormValues initial) {
    this.submission = submission;
    this.initial = initial;
  }

  /** Returns the entries as the form first showed them. */
  Entries initial() {
    return new Entries(initial, initial);
  }

  PolicyFormSubmission submission() {
    return submission;
  }

  String text(String field) {
    return TextInput.singleLine(submission.text(field));
  }

  List<String> all(String field) {
    return submission.all(field).stream().filter(value -> !value.isBlank()).distinct().toList();
  }

  List<String> lines(String field) {
    return submission
        .text(field)
        .lines()
        .map(TextInput::strip)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  boolean is(String field, String value) {
    return text(field).equals(value);
  }

  boolean ticked(String field) {
    return is(field, FormField.YES);
  }

  boolean changed(String... fields) {
    return Stream.of(fields)
        .anyMatch(field -> !FormValues.same(submission.all(field), initial.all(field)));
  }

  boolean amountChanged(String field) {
    return changed(field) || (!text(field).isEmpty() && changed(field + ".unit"));
  }

  /** Returns the rows of the existing entries, then the new rows, including empty ones. */
  List<RowKey> rows(String list, Collection<String> existing, int empty) {
    List<RowKey> rows = new ArrayList<>();
    existing.forEach(id -> rows.add(row(list, id)));
    int sent =
        IntStream.rangeClosed(1, MAX_NEW_ROWS)
            .filter(
                number ->
                    Stream.of("name", "who", "from")
                        .anyMatch(
                            field ->
                                !submission
                                    .all("new-" + list + "." + number + "." + field)
                                    .isEmpty()))
            .max()
            .orElse(0);
    int more = empty == 0 ? 1 : MORE_ROWS;
    int count = Math.max(empty, sent) + (text(BuilderForm.MORE).isEmpty() ? 0 : more);
    for (int number = 1; number <= Math.min(count, MAX_NEW_ROWS); number++) {
      rows.add(new RowKey("new-" + list + "." + number, ""));
    }
    return rows;
  }

  static RowKey row(String list, String id) {
    return new RowKey(list + "." + id, id);
  }

  /** Returns whether a row is new and none of these fields was filled in. */
  boolean isBlank(RowKey row, String... fields) {
    return row.isNew() && Stream.of(fields).allMatch(field -> text(row.field(field)).isEmpty());
  }

  /** Returns a required name, which must differ from the others unless it is unchanged. */
  String name(String field, String missing, Collection<String> others) {
    String name = text(field);
    if (name.isEmpty()) {
      reject(field, missing);
    } else if (changed(field)) {
      NameValidator.problem(name, others).ifPresent(problem -> reject(field, problem));
    }
    return name;
  }

  /** Returns optional free text. */
  String sentence(String field) {
    if (changed(field)) {
      NameValidator.sentenceProblem(text(field)).ifPresent(problem -> reject(field, problem));
    }
    return text(field);
  }

  /** Returns a required value, recording an error if it is missing. */
  String required(String field, String missing) {
    if (text(field).isEmpty()) {
      reject(field, missing);
    }
    return text(field);
  }

  /** Returns a whole number, which may have been typed in words. */
  String count(String field, int maximum) {
    String number = InformalInputNormaliser.normaliseCount(text(field));
    if (!number.matches("[1-9]\\d{0,3}") || Integer.parseInt(number) > maximum) {
      reject(field, "Enter a whole number from 1 to " + maximum);
    }
    return number;
  }

  /** Returns a period in the policy's notation. A unit typed with the number overrides the list. */
  String amount(String field) {
    String typed = InformalInputNormaliser.normaliseAmount(text(field));
    if (AMOUNT.matcher(typed).matches()) {
      return typed;
    }
    if (!typed.matches("\\d{1,3}")) {
      reject(field, "Enter a whole number up to 999, such as 5");
    }
    String unit =
        FormField.UNITS.contains(text(field + ".unit")) ? text(field + ".unit") : "working days";
    return typed + " " + (typed.equals("1") ? unit.substring(0, unit.length() - 1) : unit);
  }

  /** Splits a period into its number and plural unit; empty if it has another form. */
  static Optional<List<String>> splitAmount(String written) {
    Matcher parts = AMOUNT.matcher(written);
    return parts.matches()
        ? Optional.of(List.of(parts.group(1), parts.group(2) + "s"))
        : Optional.empty();
  }

  /** Records an error, unless the field already has one. */
  void reject(String field, String message) {
    if (errors.stream().noneMatch(error -> error.name().equals(field))) {
      errors.add(new PolicyFieldError(field, message));
    }
  }

  List<PolicyFieldError> errors() {
    return List.copyOf(errors);
  }
}
