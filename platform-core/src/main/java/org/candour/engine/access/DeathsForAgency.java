package org.candour.engine.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;

/**
 * Tells an agency which subjects have died, so that it does not try to contact them. Once it has
 * answered it learns of no later death until it is asked to search again, but one that is withdrawn
 * disappears.
 */
record DeathsForAgency(CaseFile caseFile, CaseReader reader, Assessment assessment) {
  Family addTo(Family shown) {
    Set<String> dead = dead(assessment.facts(), caseFile.journal());
    if (!dead.isEmpty()) {
      reader.familyGivenUntil().map(this::deadAt).ifPresent(dead::retainAll);
    }
    Family family = shown;
    for (String subject : assessment.facts().bySubject().keySet()) {
      boolean died = dead.contains(subject);
      if (shown.member(subject).filter(member -> member.hasDied() != died).isPresent()) {
        family =
            family.after(
                new FamilyEvent.FamilyMemberChanged(
                    subject,
                    Map.of(FamilyFields.STATUS, died ? Deaths.DIED : new Value.NotKnown())));
      }
    }
    return family;
  }

  /** An agency can read its own referral, whose answers about a death may be out of date. */
  Facts update(Facts shown) {
    Map<String, Value> outdated = new HashMap<>();
    Stream.of(Meaning.SUBJECT_DIED, Meaning.SUBJECT_DEATH)
        .flatMap(shown::idsOf)
        .filter(id -> !shown.of(id).equals(assessment.facts().of(id)))
        .forEach(id -> outdated.put(id, assessment.facts().of(id)));
    return outdated.isEmpty() || !reader.isAskedForReturn() || reader.familyGivenUntil().isPresent()
        ? shown
        : shown.with(outdated);
  }

  private Set<String> deadAt(long sequence) {
    List<JournalEntry> then =
        caseFile.journal().stream().filter(entry -> entry.sequence() <= sequence).toList();
    return dead(
        new CaseJournalIndex(assessment.knownAt(), caseFile.withJournal(then)).facts(), then);
  }

  private Set<String> dead(Facts facts, List<JournalEntry> journal) {
    Family family = Family.of(journal, assessment.knownAt());
    return facts.bySubject().entrySet().stream()
        .filter(subject -> Deaths.hasDied(subject.getKey(), subject.getValue(), family))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
