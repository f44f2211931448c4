package org.candour.web.cases.referral;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.Question;

/** Asks whose relative each person on a referral is, once it has more than one subject. */
record ReferralLinks(ReferralFamilyForm family) {
  private static String control(int number) {
    return ReferralFamilyForm.prefix(number) + FamilyFields.RELATED_TO;
  }

  private FamilyMember person(int number) {
    return new FamilyMember("", family.slot(number).values());
  }

  /**
   * Returns the subjects to choose from, by their number on the form; none if there is no choice.
   */
  private List<Option> choices(int number) {
    List<Option> subjects =
        IntStream.rangeClosed(1, ReferralFamilyForm.SLOTS)
            .filter(
                other ->
                    other != number
                        && family.submitted().is(ReferralSubjectsForm.checkbox(other), "yes")
                        && !person(other).details().isEmpty())
            .mapToObj(
                other ->
                    new Option(
                        Integer.toString(other),
                        person(other).displayName() + " (person " + other + ")"))
            .toList();
    return subjects.isEmpty() || person(number).links().isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(new Option("0", referredName())), subjects.stream()).toList();
  }

  private String referredName() {
    return family.framework().facts().values().stream()
        .filter(fact -> fact.meaning() == Meaning.SUBJECT_NAME)
        .map(fact -> family.submitted().text(FormAnswers.FACT + fact.id()))
        .filter(name -> !name.isBlank())
        .findFirst()
        .orElse("The person referred");
  }

  private Optional<Option> chosen(int number) {
    return choices(number).stream()
        .filter(choice -> family.submitted().is(control(number), choice.id()))
        .findFirst();
  }

  Optional<String> whose(int number) {
    return chosen(number).map(Option::label);
  }

  /** Returns a person's details with their subject's id, which does not count blank sections. */
  Map<String, Value> details(int number) {
    Map<String, Value> details = new LinkedHashMap<>(family.slot(number).values());
    chosen(number)
        .map(
            choice ->
                family.filledSlots().boxed().toList().indexOf(Integer.valueOf(choice.id())) + 1)
        .ifPresent(
            position ->
                details.put(
                    FamilyFields.RELATED_TO,
                    new Value.Choice(SubjectStorage.referredId(position))));
    return details;
  }

  /**
   * Returns a person's details with a relationship such as "Son of Walter Finch", for a policy's
   * own list.
   */
  Map<String, Value> described(int number) {
    Map<String, Value> details = new LinkedHashMap<>(family.slot(number).values());
    whose(number)
        .ifPresent(
            name ->
                details.put(
                    FamilyFields.RELATIONSHIP,
                    new Value.Text(
                        person(number).links().get(0).relationship().label() + " of " + name)));
    return details;
  }

  List<FieldError> errors() {
    return family
        .filledSlots()
        .filter(number -> !choices(number).isEmpty() && chosen(number).isEmpty())
        .mapToObj(
            number ->
                FieldError.input(control(number), "Select whose relative person " + number + " is"))
        .toList();
  }

  Optional<Question> question(int number, List<FieldError> errors) {
    return Optional.of(choices(number))
        .filter(choices -> !choices.isEmpty())
        .map(
            choices ->
                new Field(
                    FamilyFields.RELATED_TO,
                    "Whose relative are they?",
                    Optional.empty(),
                    FieldKind.CHOICE,
                    choices,
                    true))
        .map(
            field ->
                Question.of(
                    control(number), field, Optional.empty(), false, family.submitted(), errors));
  }
}
