package org.candour.engine.family;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.JournalEntry;

/** The people in a case or referral, for telling whether two concern the same person or family. */
public record CasePeople(List<CaseSubject> subjects, List<CaseSubject> relatives) {
  /**
   * Collects the people in a record.
   *
   * @param referred the people in its further referrals, whether or not they joined the family
   */
  public static CasePeople of(
      CaseSubject about, List<JournalEntry> journal, List<Family> referred) {
    List<CaseSubject> subjects = new ArrayList<>(about.everyone());
    List<CaseSubject> relatives = new ArrayList<>();
    Family.of(journal, Instant.MAX)
        .nonSubjects()
        .forEach(member -> relatives.add(member.identity()));
    for (Family family : referred) {
      family.subjects().forEach(member -> subjects.add(member.identity()));
      family.nonSubjects().forEach(member -> relatives.add(member.identity()));
    }
    return new CasePeople(List.copyOf(subjects), List.copyOf(relatives));
  }

  public Stream<CaseSubject> everyone() {
    return Stream.concat(subjects.stream(), relatives.stream());
  }

  /** Returns these people with some further relatives. */
  public CasePeople with(List<CaseSubject> further) {
    return new CasePeople(subjects, Stream.concat(relatives.stream(), further.stream()).toList());
  }

  /** Returns those who are not among the others in the same role. */
  public CasePeople without(CasePeople others) {
    return new CasePeople(
        subjects.stream().filter(person -> !others.subjects.contains(person)).toList(),
        relatives.stream().filter(person -> !others.relatives.contains(person)).toList());
  }

  /** Whether this may be one of the subjects. */
  public boolean hasSubject(CaseSubject other) {
    return subjects.stream().anyMatch(other::resembles);
  }

  /**
   * Returns those who can be recognised in another family. A first name alone would match unrelated
   * people.
   */
  public List<CaseSubject> distinctive() {
    return everyone()
        .filter(
            person ->
                person.names().stream()
                    .anyMatch(
                        name -> person.born().isPresent() || name.split("\\s+", -1).length > 1))
        .toList();
  }

  /**
   * Whether a conflict of interest in one record applies to the other: a subject of either appears
   * in the other, or a relative is in both with a date of birth. Unrelated families often have
   * relatives of the same name.
   */
  public boolean overlaps(CasePeople other) {
    return hasSubjectOf(other)
        || other.hasSubjectOf(this)
        || relatives.stream()
            .anyMatch(
                relative ->
                    other.relatives.stream()
                        .filter(relative::wasBornOnSameDay)
                        .anyMatch(relative::isSamePerson));
  }

  /** Whether this record names one of the other's subjects, in any role. */
  public boolean hasSubjectOf(CasePeople other) {
    return other.subjects.stream().anyMatch(subject -> everyone().anyMatch(subject::isSamePerson));
  }
}
