package org.candour.engine.family;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.JournalEntry;

/** The people in a case or referral, for telling whether two concern the same person or family. */
public record CasePeople(List<CaseSubject> subjects, List<CaseSubject> relatives) {
  public static CasePeople of(Facts facts, List<JournalEntry> journal) {
    return new CasePeople(
        CaseSubject.of(facts).everyone(),
        Family.of(journal, Instant.MAX).nonSubjects().stream()
            .map(FamilyMember::identity)
            .toList());
  }

  public Stream<CaseSubject> everyone() {
    return Stream.concat(subjects.stream(), relatives.stream());
  }

  /** Whether this may be one of the subjects. */
  public boolean hasSubject(CaseSubject other) {
    return subjects.stream().anyMatch(other::mayBeSamePerson);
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

  public boolean overlaps(CasePeople other) {
    return other.subjects.stream().anyMatch(this::hasSubject)
        || distinctive().stream()
            .anyMatch(person -> other.everyone().anyMatch(person::mayBeSamePerson));
  }
}
