package org.candour.web.cases.referral;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;

/** Asks whose relative each person on a referral is, once it has more than one subject. */
record ReferralLinks(ReferralFamilyForm family) {
  static String control(int number) {
    return ReferralFamilyForm.prefix(number) + FamilyFields.RELATED_TO;
  }

  private FamilyMember person(int number) {
    return new FamilyMember("", family.slot(number).values());
  }

  /** Returns the subjects other than this person, by their number on the form. */
  List<Option> subjects(int number) {
    return IntStream.rangeClosed(0, ReferralFamilyForm.SLOTS)
        .filter(other -> other != number)
        .filter(
            other ->
                other == 0
                    || (family.submitted().is(ReferralSubjectsForm.checkbox(other), "yes")
                        && !person(other).details().isEmpty()))
        .mapToObj(other -> new Option(Integer.toString(other), name(other)))
        .toList();
  }

  /** Returns what to call a person. The first subject's number is 0. */
  String name(int number) {
    return number == 0 ? referredName() : person(number).name().orElse("Name not known");
  }

  /** Whether they are said to be the relative of a further subject, who may have been removed. */
  private boolean pointsBeyondFirst(int number) {
    return !Set.of("", "0").contains(family.submitted().text(control(number)));
  }

  private boolean needsChoice(int number) {
    return !person(number).links().isEmpty()
        && (subjects(number).size() > 1 || pointsBeyondFirst(number));
  }

  /** Returns a relationship such as "Elsie Barrow’s daughter", if one is given. */
  Optional<String> relationship(int number) {
    Optional<String> whose = needsChoice(number) ? whose(number) : Optional.of(referredName());
    return person(number).links().stream()
        .findFirst()
        .map(
            link ->
                whose.map(name -> name + "’s ").orElse("")
                    + link.relationship().label().toLowerCase(Locale.ROOT));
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
    return subjects(number).stream()
        .filter(
            choice -> needsChoice(number) && family.submitted().is(control(number), choice.id()))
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
    List<FieldError> errors = new ArrayList<>();
    for (int number : family.filledSlots().toArray()) {
      if (needsChoice(number) && chosen(number).isEmpty()) {
        errors.add(FieldError.input(control(number), "Select whose relative this person is"));
      } else if (pointsBeyondFirst(number) && person(number).links().isEmpty()) {
        errors.add(
            FieldError.input(
                ReferralFamilyForm.prefix(number) + FamilyFields.RELATIONSHIP,
                "Select how this person is related"));
      }
    }
    return errors;
  }
}
