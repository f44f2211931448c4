package org.candour.web.cases.family;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.PersonConcerned;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.SearchChange;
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

  /**
   * A person to look up in the agency's records. Unknown details are empty.
   *
   * @param changes what is different since the agency last searched
   */
  public record Person(
      String name, String born, String description, FamilyMemberView member, List<String> changes) {
    public static Person of(PersonConcerned person, CaseView view) {
      return new Person(
          person.name(),
          person.born(),
          person.description(),
          FamilyMemberView.of(view, person.member()),
          person.changes().stream().map(SearchChange::label).toList());
    }
  }

  public static PeopleConcerned of(CaseView view) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    List<Person> people = new ArrayList<>();
    List<Person> adults = new ArrayList<>();
    for (PersonConcerned person : PersonConcerned.all(view.family(), view.assessment().facts())) {
      boolean first =
          view.family().isAnySubject(person.member()) || isChild(person.member(), today);
      List<Person> group = first ? people : adults;
      group.add(Person.of(person, view));
    }
    return new PeopleConcerned(people, adults, details(view));
  }

  /** Returns the subjects and children, and then the adults. */
  public List<Person> everyone() {
    return Stream.concat(people.stream(), adults.stream()).toList();
  }

  private static boolean isChild(FamilyMember member, LocalDate today) {
    return member.isUnborn()
        || member
            .born()
            .flatMap(Value::knownDay)
            .filter(born -> born.last().plusYears(18).isAfter(today))
            .isPresent();
  }

  /** Omits the names, date of birth and NHS number, which the page already shows. */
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
                        || subject.born().equals(Optional.of(line.answer()))
                        || NhsNumber.in(view.assessment().facts())
                            .equals(Optional.of(new NhsNumber(line.answer().strip())))))
        .toList();
  }
}
