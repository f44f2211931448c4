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
import org.candour.domain.rule.Sentence;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relationship;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;

/** Asks whose relative each person on a referral is, once it has more than one subject. */
record ReferralLinks(ReferralFamilyForm family) {
  /** The choice that makes a person the same relative to every other subject. */
  private static final String ALL = "all";

  /** How many relationships the family record holds for one person. */
  private static final int MOST_LINKS = 2;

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

  /** Returns the answers to choose from: each other subject and, if there are several, all. */
  List<Option> choices(int number) {
    List<Option> choices = new ArrayList<>(subjects(number));
    if (choices.size() > 1) {
      choices.add(new Option(ALL, Sentence.and(choices.stream().map(Option::label).toList())));
    }
    return choices;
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
    return choices(number).stream()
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
    List<FamilyMember.Link> links = links(number);
    if (!links.isEmpty() && (chosen(number).isPresent() || person(number).links().isEmpty())) {
      details.put(FamilyFields.RELATIONSHIP, new Value.Choice(links.get(0).relationship().id()));
      details.put(FamilyFields.RELATED_TO, new Value.Choice(links.get(0).to()));
    }
    if (links.size() > 1) {
      details.put(
          FamilyFields.SECOND_RELATIONSHIP, new Value.Choice(links.get(1).relationship().id()));
      details.put(FamilyFields.SECOND_RELATED_TO, new Value.Choice(links.get(1).to()));
    }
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

  private List<Integer> chosenSubjects(int number) {
    return chosen(number).stream()
        .flatMap(
            choice ->
                subjects(number).stream()
                    .filter(subject -> choice.id().equals(ALL) || subject.equals(choice)))
        .map(subject -> Integer.valueOf(subject.id()))
        .toList();
  }

  private String idOf(int number) {
    return SubjectStorage.referredId(family.filledSlots().boxed().toList().indexOf(number) + 1);
  }

  /**
   * Returns the relationships to record for a person. Those that do not fit in someone's own record
   * go, the other way round, in the subject's.
   */
  private List<FamilyMember.Link> links(int number) {
    List<FamilyMember.Link> links = new ArrayList<>();
    if (chosen(number).isEmpty()) {
      links.addAll(person(number).links());
    }
    chosenSubjects(number).stream()
        .limit(MOST_LINKS)
        .forEach(
            subject -> links.add(new FamilyMember.Link(relationshipOf(number), idOf(subject))));
    family
        .filledSlots()
        .filter(
            other ->
                family.submitted().is(control(other), ALL)
                    && chosenSubjects(other).indexOf(number) >= MOST_LINKS)
        .forEach(
            other ->
                links.add(
                    new FamilyMember.Link(
                        relationshipOf(other).inverse(Optional.empty()), idOf(other))));
    return links;
  }

  private Relationship relationshipOf(int number) {
    return person(number).links().get(0).relationship();
  }

  private boolean hasTooManyLinks(int number) {
    return chosenSubjects(number).stream()
        .skip(MOST_LINKS)
        .anyMatch(subject -> links(subject).size() > MOST_LINKS);
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    for (int number : family.filledSlots().toArray()) {
      if (needsChoice(number) && chosen(number).isEmpty()) {
        errors.add(FieldError.input(control(number), "Select whose relative this person is"));
      } else if (hasTooManyLinks(number)) {
        errors.add(
            FieldError.input(
                control(number),
                "Select one person. Brothers and sisters are shown with the same parents, and the business unit can add other relationships"));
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
