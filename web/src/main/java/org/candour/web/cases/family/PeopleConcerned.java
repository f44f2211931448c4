package org.candour.web.cases.family;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.KnownFactsPage;
import org.candour.web.common.form.AnswerLine;

/**
 * Who the case is about.
 *
 * @param people the subject and their brothers and sisters
 * @param adults the other relatives
 * @param details the other case details that the reader may see
 */
public record PeopleConcerned(List<Person> people, List<Person> adults, List<AnswerLine> details) {

  /** A person to look up in the agency's records. Unknown details are empty. */
  public record Person(String name, String born, String description, FamilyMemberView member) {}

  public static PeopleConcerned of(CaseView view) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    List<Person> people = new ArrayList<>();
    List<Person> adults = new ArrayList<>();
    SubjectView.all(view).forEach(each -> subject(each, view).ifPresent(people::add));
    for (FamilyMember member : view.family().householdFirst()) {

      List<Person> group = isChild(member, today) ? people : adults;
      group.add(person(member, view));
    }
    return new PeopleConcerned(people, adults, details(view));
  }

  /** Returns the subjects and children, and then the adults. */
  public List<Person> everyone() {
    return Stream.concat(people.stream(), adults.stream()).toList();
  }

  private static Optional<Person> subject(SubjectView each, CaseView view) {
    CaseSubject subject = CaseSubject.of(each.facts());
    boolean several = view.family().subjects().size() > 1;
    String role =
        several
            ? "A subject of the review"
                + each.harm().filter(harm -> !each.member().hasDied()).map(". "::concat).orElse("")
            : "The subject of the review";
    String otherNames =
        subject.names().stream()
            .skip(1)
            .map(other -> ". Also known as " + other)
            .collect(Collectors.joining());

    String born = each.birth().orElse("");
    return subject.names().stream()
        .findFirst()
        .or(() -> Optional.of(each.name()).filter(name -> several))
        .map(
            name ->
                new Person(
                    name,
                    born,
                    role + death(each.member()) + otherNames + address(each.member()),
                    FamilyMemberView.of(view, each.member())));
  }

  private static String address(FamilyMember member) {
    return member.isAddressWithheld()
        ? ". Address withheld"
        : member.address().map(address -> ". " + address).orElse("");
  }

  private static String death(FamilyMember member) {
    return member.hasDied() ? ". Has died" : "";
  }

  private static boolean isChild(FamilyMember member, LocalDate today) {
    return member.isUnborn()
        || member
            .born()
            .flatMap(Value::knownDay)
            .filter(born -> born.last().plusYears(18).isAfter(today))
            .isPresent();
  }

  private static Person person(FamilyMember member, CaseView view) {
    return new Person(
        member.displayName(),
        FamilyMemberView.birth(member),
        view.family().relationshipOf(member)
            + death(member)
            + member.otherNames().map(names -> ". Also known as " + names).orElse("")
            + address(member),
        FamilyMemberView.of(view, member));
  }

  /** Omits the names and date of birth, which the page already shows. */
  private static List<AnswerLine> details(CaseView view) {
    KnownFactsPage known = KnownFactsPage.of(view);
    if (!known.subjects().isEmpty()) {
      return Stream.concat(
              known.facts().stream(),
              known.subjects().stream()
                  .flatMap(
                      person ->
                          person.facts().stream()
                              .map(
                                  line ->
                                      new AnswerLine(
                                          person.name() + ": " + line.label(), line.answer()))))
          .toList();
    }
    CaseSubject subject = CaseSubject.of(view.assessment().facts());
    return known.facts().stream()
        .filter(
            line ->
                subject.names().isEmpty()
                    || !(subject.names().contains(line.answer().strip())
                        || subject.born().equals(Optional.of(line.answer()))))
        .toList();
  }
}
