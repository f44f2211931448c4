package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.ParsedField;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.QuestionControls;

/**
 * One question on a page of a referral.
 *
 * @param role what it asks, in terms that are the same for every subject
 * @param question builds its view model, given the errors to show
 */
record ReferralControl(
    String name, String role, Field field, Function<List<FieldError>, Question> question) {
  private static final List<String> SUFFIXES =
      List.of("", "-day", "-month", "-year", "-time", "-unknown", "-none");

  /** Creates a question that no rule of the policy requires. */
  static ReferralControl of(String prefix, Field field, boolean unknowable, FormData data) {
    String name = prefix + field.id();
    return new ReferralControl(
        name,
        field.id(),
        field,
        errors -> Question.of(name, field, Optional.empty(), unknowable, data, errors));
  }

  ReferralControl as(String other) {
    return new ReferralControl(name, other, field, question);
  }

  /** Returns a copy that is not marked as optional. */
  ReferralControl unmarked() {
    return new ReferralControl(name, role, field, question.andThen(Question::asRequired));
  }

  /** Returns the names of its inputs, without those of a list's entries. */
  Stream<String> inputs() {
    return SUFFIXES.stream().map(name::concat);
  }

  boolean isList() {
    return !field.parts().isEmpty();
  }

  /** Returns the pages of the entries that a list has. */
  List<ReferralStep> entries(FormData data) {
    if (!isList()) {
      return List.of();
    }
    return data.after(name + "-").stream()
        .map(rest -> QuestionControls.numberOrZero(rest.split("-", 2)[0]))
        .filter(number -> number > 0 && number <= field.maxRows())
        .distinct()
        .sorted()
        .map(this::entry)
        .toList();
  }

  /** Returns the page for a new entry: after the last or, failing that, where one was removed. */
  Optional<ReferralStep> newEntry(FormData data) {
    List<Integer> used = entries(data).stream().map(ReferralStep::number).toList();
    int last = used.isEmpty() ? 0 : used.get(used.size() - 1);
    return IntStream.rangeClosed(last < field.maxRows() ? last + 1 : 1, field.maxRows())
        .filter(number -> !used.contains(number))
        .mapToObj(this::entry)
        .findFirst();
  }

  private ReferralStep entry(int number) {
    return new ReferralStep(ReferralStep.Kind.ENTRY, number, name);
  }

  Optional<Value> value(FormData data) {
    return ParsedField.of(name, field, data).value();
  }

  Optional<String> answer(FormData data) {
    return value(data).map(field::displayText);
  }
}
