package org.candour.application.common.referral;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.Origin;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicReferralEvent.ReferralConflictRecorded;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.family.CasePeople;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Says which conflicts of interest spread from a case or referral, and how far.
 *
 * <p>An original reaches every record whose people {@link CasePeople#overlaps overlap}. A copy
 * reaches only a record that names one of its own record's subjects, because a child's second
 * referral need not name the sister through whom her first was closed. It reaches none once its
 * source has been lifted.
 *
 * <p>A conflict that is copied from one referral to another has no recorded source.
 */
public record SpreadingConflicts(ReferralSource in) {
  /**
   * One person's conflict of interest.
   *
   * @param source the record that passes it on
   * @param people the people in that record
   */
  public record Conflict(
      PersonId person, Instant since, boolean original, Source source, CasePeople people) {
    public boolean reaches(CasePeople other) {
      return original ? people.overlaps(other) : other.hasSubjectOf(people);
    }
  }

  /** How a conflict that is in force came to a case. An earlier release recorded no sources. */
  private record Provenance(boolean declared, List<Source> sources) {}

  /** Returns those of a case's conflicts that spread. */
  public List<Conflict> inCase(String caseId, Journal journal, CasePeople people) {
    List<Conflict> found = new ArrayList<>();
    AccessRecord.of(journal)
        .conflicts()
        .forEach(
            (person, since) -> {
              Source source = Source.inCase(caseId, ProtectionKey.conflict(person));
              Provenance from = provenance(journal, person).orElseThrow();
              boolean original = isOriginal(caseId, person, from);
              if (original || anyStands(from.sources(), person, new HashSet<>(Set.of(source)))) {
                found.add(new Conflict(person, since.start(), original, source, people));
              }
            });
    return found;
  }

  /** Returns a conflict that is recorded on a referral, if it spreads. */
  public Optional<Conflict> inReferral(UnacceptedReferral referral, PersonId person) {
    String reference = referral.row().reference();
    Map<String, Boolean> recorded = onReferrals(person);
    return referralStands(reference, person, recorded)
        ? Optional.of(
            new Conflict(
                person,
                referral.row().received(),
                recorded.getOrDefault(reference, false),
                Source.inReferral(reference, ProtectionKey.conflict(person)),
                referral.people()))
        : Optional.empty();
  }

  /** Whether a conflict in a case is a copy whose source is recorded. */
  public static boolean hasSource(Journal journal, PersonId person) {
    return provenance(journal, person)
        .filter(from -> !from.declared() && !from.sources().isEmpty())
        .isPresent();
  }

  /** A conflict that was declared on a referral is still the original in the referral's case. */
  private boolean isOriginal(String caseId, PersonId person, Provenance from) {
    return from.declared()
        || from.sources().stream()
            .filter(source -> source.origin() == Origin.REFERRAL)
            .anyMatch(
                source ->
                    caseOf(source.id()).equals(Optional.of(caseId))
                        && onReferrals(person).getOrDefault(source.id(), false));
  }

  /** A source that was not recorded is not known to have been lifted. */
  private boolean anyStands(List<Source> sources, PersonId person, Set<Source> visited) {
    return sources.isEmpty()
        || sources.stream()
            .anyMatch(source -> visited.add(source) && isInForce(source, person, visited));
  }

  private boolean isInForce(Source source, PersonId person, Set<Source> visited) {
    if (source.origin() == Origin.REFERRAL) {
      return referralStands(source.id(), person, onReferrals(person));
    }
    return provenance(journalOf(source.id()), person)
        .filter(from -> from.declared() || anyStands(from.sources(), person, visited))
        .isPresent();
  }

  /** A copy on a referral has no recorded source, so it applies while any original on one does. */
  private boolean referralStands(String reference, PersonId person, Map<String, Boolean> recorded) {
    Boolean declared = recorded.get(reference);
    if (declared == null || isEndedInItsCase(reference, person)) {
      return false;
    }
    return declared
        || recorded.entrySet().stream()
            .anyMatch(other -> other.getValue() && !isEndedInItsCase(other.getKey(), person));
  }

  private boolean isEndedInItsCase(String reference, PersonId person) {
    return caseOf(reference)
        .map(this::journalOf)
        .filter(journal -> provenance(journal, person).isEmpty() && hadConflict(journal, person))
        .isPresent();
  }

  /** Whether a case has ever been closed to a person, even by an entry that was withdrawn. */
  public static boolean hadConflict(Journal journal, PersonId person) {
    return journal.stream()
        .anyMatch(
            entry ->
                entry.effective()
                    && entry.event() instanceof ConflictDeclared declared
                    && declared.person().equals(person));
  }

  /** Empty unless the conflict is in force. */
  private static Optional<Provenance> provenance(Journal journal, PersonId person) {
    boolean inForce = false;
    boolean declared = false;
    List<Source> sources = new ArrayList<>();
    for (KnownEntry known : journal.active().toList()) {
      JournalEvent event = known.event();
      if (event instanceof ConflictDeclared conflict && conflict.person().equals(person)) {
        inForce = true;
        declared |= isDeclared(known);
      } else if (event instanceof ConflictEnded ended && ended.person().equals(person)) {
        inForce = false;
        declared = false;
        sources.clear();
      } else if (inForce
          && event instanceof ProtectionCarried copy
          && copy.protection().equals(ProtectionKey.conflict(person))) {
        sources.add(copy.source());
      }
    }
    return inForce ? Optional.of(new Provenance(declared, sources)) : Optional.empty();
  }

  /** Returns the referrals on which a conflict is recorded, and whether a person declared each. */
  private Map<String, Boolean> onReferrals(PersonId person) {
    Map<String, Boolean> recorded = new LinkedHashMap<>();
    for (KnownEntry known :
        in.journal().entries().activeEntries(ReferralConflictRecorded.class).toList()) {
      ReferralConflictRecorded event = (ReferralConflictRecorded) known.event();
      if (event.person().equals(person) && event.conflicted()) {
        recorded.put(event.reference(), isDeclared(known));
      } else if (event.person().equals(person)) {
        recorded.remove(event.reference());
      }
    }
    return recorded;
  }

  private static boolean isDeclared(KnownEntry known) {
    return !known.entry().metadata().by().equals(Actor.SERVICE);
  }

  private Optional<String> caseOf(String reference) {
    return in.tx()
        .repository(PublicReferralRepository.class)
        .find(in.partnership(), reference)
        .flatMap(PublicReferralRow::decided)
        .flatMap(PublicReferralRow.Decided::caseId);
  }

  private Journal journalOf(String caseId) {
    return in.data().journal(JournalSubject.ofCase(caseId), caseId).entries();
  }
}
