package org.candour.application.cases.family;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Sentence;
import org.candour.engine.access.AgencyDisclosure;
import org.candour.engine.access.SearchChange;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;

/**
 * A person whom an agency is to look up in its records, worded alike on its pages and in a letter.
 *
 * @param born when they were born or are due; empty if that is not known
 * @param changes what is different since the agency last searched
 */
public record PersonConcerned(
    FamilyMember member, String name, String born, String description, List<SearchChange> changes) {

  /** Lists everyone whom an agency is given. */
  public static List<PersonConcerned> all(AgencyDisclosure given) {
    return all(given.family(), given.facts()).stream()
        .map(
            person ->
                new PersonConcerned(
                    person.member,
                    person.name,
                    person.born,
                    person.description,
                    given.changes().getOrDefault(person.member.id(), List.of())))
        .toList();
  }

  /** Lists the subjects, then the household, then the other relatives. */
  public static List<PersonConcerned> all(Family family, Facts facts) {
    return Stream.concat(
            SubjectView.all(family, facts).stream().flatMap(each -> subject(each, family).stream()),
            family.householdFirst().stream().map(member -> relative(member, family)))
        .toList();
  }

  private static Optional<PersonConcerned> subject(SubjectView each, Family family) {
    List<String> names = CaseSubject.of(each.facts()).names();
    FamilyMember member = each.member();
    boolean several = family.subjects().size() > 1;
    List<String> parts = new ArrayList<>();
    parts.add(several ? "A subject of the review" : "The subject of the review");
    if (member.hasDied()) {
      parts.add("Has died");
    } else if (several) {
      each.harm().ifPresent(parts::add);
    }
    names.stream().skip(1).forEach(other -> parts.add("Also known as " + other));
    NhsNumber.in(each.facts())
        .ifPresent(
            number ->
                parts.add(
                    "NHS number "
                        + number.text()
                        + (number.isValid() ? "" : ", which may be mistyped")));
    address(member, each.facts()).ifPresent(parts::add);
    household(member, family).ifPresent(parts::add);
    return names.stream()
        .findFirst()
        .or(() -> Optional.of(each.name()).filter(name -> several))
        .map(name -> described(member, name, parts));
  }

  private static PersonConcerned relative(FamilyMember member, Family family) {
    List<String> parts = new ArrayList<>(List.of(family.relationshipOf(member)));
    if (member.hasDied()) {
      parts.add("Has died");
    }
    member.otherNames().ifPresent(names -> parts.add("Also known as " + names));
    address(member, Facts.none()).ifPresent(parts::add);
    return described(member, member.displayName(), parts);
  }

  private static PersonConcerned described(FamilyMember member, String name, List<String> parts) {
    return new PersonConcerned(
        member, name, member.birth().orElse(""), String.join(". ", parts), List.of());
  }

  private static Optional<String> address(FamilyMember member, Facts facts) {
    if (member.isAddressWithheld()) {
      return Optional.of("Address withheld");
    }
    Stream<String> postcode =
        facts
            .valuesOf(Meaning.SUBJECT_POSTCODE)
            .map(Value::open)
            .filter(Value.Text.class::isInstance)
            .map(Value::displayText);
    return Stream.concat(member.address().stream(), postcode)
        .reduce((first, next) -> first + ", " + next);
  }

  /** They may have moved since, so the subject's address is not given as theirs. */
  private static Optional<String> household(FamilyMember subject, Family family) {
    List<String> others =
        Stream.concat(family.subjects().stream(), family.nonSubjects().stream())
            .filter(
                other ->
                    subject.inHousehold()
                        && other.inHousehold()
                        && !other.id().equals(subject.id()))
            .map(FamilyMember::displayName)
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of("In the household at the time: " + Sentence.and(others));
  }
}
