package org.candour.application.cases.papers;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.EventTime;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedWords;

/**
 * The subjects of a case, as the family record and the declared meanings describe them.
 *
 * @param complete whether the reader sees all that was recorded, so that whatever is absent can be
 *     called "not recorded"
 */
public record PaperSubjects(List<SubjectView> all, DeclaredMeanings meanings, boolean complete) {

  public PaperSubjects {
    all = List.copyOf(all);
  }

  /**
   * Reads the subjects of a case.
   *
   * @param journal the entries that the paper may quote, up to the time that it was made
   */
  public static PaperSubjects of(
      CaseView view, List<JournalEntry> journal, DeclaredMeanings meanings) {
    Facts facts = meanings.applyTo(view.assessment().facts());
    Family family = Family.of(journal, Instant.MAX).withFacts(facts, view.framework());
    boolean complete =
        !view.isLimited()
            && view.toDeclare().isEmpty()
            && journal.stream().noneMatch(PaperSubjects::hasErasedDeath);
    return new PaperSubjects(SubjectView.all(family, facts), meanings, complete);
  }

  /** The family record does not tell an erased date from one that was never given. */
  private static boolean hasErasedDeath(JournalEntry entry) {
    return entry.event() instanceof FamilyEvent event
        && new Facts(event.answers()).of(FamilyFields.DIED_ON) instanceof Value.Erased;
  }

  /** Whether a value is erased, or has words that are withheld or erased. */
  static boolean isHidden(Value value) {
    return value.open() instanceof Value.Erased
        || value.displayText().contains(RestrictedWords.MARKER)
        || value.displayText().contains(Value.Erased.MARKER);
  }

  /** Whether it is certain that no one gave an answer, as opposed to its being kept back. */
  boolean isUnrecorded(SubjectView subject, Meaning meaning) {
    return complete && subject.facts().valuesOf(meaning).noneMatch(PaperSubjects::isHidden);
  }

  /** Returns the day of a genogram's ages: the incident's, if there is one exact date. */
  public LocalDate dayOfAges(LocalDate otherwise) {
    List<Optional<LocalDate>> days =
        all.stream()
            .map(
                subject ->
                    subject
                        .facts()
                        .dateOf(Meaning.INCIDENT_DATE)
                        .flatMap(Value::moment)
                        .map(EventTime::day))
            .distinct()
            .toList();
    // A subject who was born or died since would be drawn with the wrong age.
    return days.stream()
        .filter(only -> days.size() == 1)
        .flatMap(Optional::stream)
        .filter(
            day ->
                all.stream()
                    .noneMatch(
                        subject ->
                            subject.member().ageOn(day).isEmpty()
                                || subject
                                    .member()
                                    .diedOn()
                                    .flatMap(Value::knownDay)
                                    .filter(died -> died.first().isAfter(day))
                                    .isPresent()))
        .findFirst()
        .orElse(otherwise);
  }

  /** Returns an age such as "10 weeks" or "7", if both dates are exact and in that order. */
  static Optional<String> age(FamilyMember member, Value on) {
    return member
        .born()
        .filter(born -> born.moment().isPresent() && !member.isUnborn())
        .map(born -> new FamilyMember(member.id(), Map.of(FamilyFields.BORN, born)))
        .flatMap(living -> on.moment().flatMap(when -> living.ageOn(when.day())));
  }
}
