package org.candour.engine.access;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.jspecify.annotations.Nullable;

/**
 * What a person who is not a full reader may know of the family: no address that has a safety
 * warning and, once their agency has answered, no later change but a corrected name or birth date
 * until it is asked to search again. They are always told who must not be contacted, and whose
 * address is withheld.
 */
record FamilyForAgency(CaseFile caseFile, CaseReader reader) {
  private static final Value YES = new Value.YesNo(true);
  private static final Set<String> SEARCHED_BY =
      Set.of(FamilyFields.NAME, FamilyFields.OTHER_NAMES, FamilyFields.BORN);

  /** Leaves out a relative who was removed since, who may have been added by mistake. */
  Family family() {
    Journal journal = readable();
    Family now = Family.of(journal, Instant.MAX);
    Family given = Family.of(asGiven(journal), Instant.MAX);
    Predicate<String> unsafe = unsafeAddresses();
    List<FamilyMember> shown =
        given.members().stream()
            .flatMap(
                then -> now.member(then.id()).map(current -> corrected(then, current)).stream())
            .toList();
    List<FamilyMember> marked =
        familyOf(shown).identifyingDetails().members().stream()
            .map(member -> withMark(member, now))
            .map(
                member ->
                    unsafe.test(member.id()) || repeatsWithheldWords(member)
                        ? withoutAddress(member)
                        : member)
            .toList();
    return familyOf(marked);
  }

  private static Family familyOf(List<FamilyMember> members) {
    return new Family(members.get(0), members.subList(1, members.size()));
  }

  private static FamilyMember withMark(FamilyMember member, Family now) {
    return now.member(member.id()).filter(FamilyMember::doNotContact).isPresent()
        ? member.with(Map.of(FamilyFields.DO_NOT_CONTACT, YES))
        : member;
  }

  private static FamilyMember withoutAddress(FamilyMember member) {
    return member.with(
        Map.of(FamilyFields.ADDRESS, new Value.NotKnown(), FamilyFields.HIDE_ADDRESS, YES));
  }

  private boolean repeatsWithheldWords(FamilyMember member) {
    Meanings meanings = caseFile.frameworks().meanings();
    return isPartlyWithheld(member.details().get(FamilyFields.ADDRESS))
        || (member.isSubject()
            && givenFacts().values().entrySet().stream()
                .anyMatch(
                    fact ->
                        meanings.of(fact.getKey()).locatesSubject()
                            && isPartlyWithheld(fact.getValue())));
  }

  private Facts givenFacts() {
    return new CaseJournalIndex(Instant.MAX, caseFile.withJournal(asGiven(readable()))).facts();
  }

  /** Applies the same limits to the facts in which a framework keeps the subject's address. */
  Map<String, Value> limitAddress(Map<String, Value> facts) {
    Meanings meanings = caseFile.frameworks().meanings();
    List<String> addresses =
        facts.keySet().stream().filter(id -> meanings.of(id).locatesSubject()).toList();
    if (addresses.isEmpty()) {
      return facts;
    }
    Facts given = givenFacts();
    boolean unsafe = unsafeAddresses().test(Family.SUBJECT);
    Map<String, Value> limited = new HashMap<>(facts);
    for (String id : addresses) {
      Value address = given.values().get(id);
      limited.compute(id, (same, value) -> unsafe || isPartlyWithheld(address) ? null : address);
    }
    return limited;
  }

  private Journal readable() {
    return reader.restricted().withoutQuotations(caseFile.journal());
  }

  /** The rest of such an address could still lead to the house, so none of it is shown. */
  private static boolean isPartlyWithheld(@Nullable Value address) {
    return address != null
        && address.open() instanceof Value.Text typed
        && typed.text().contains(RestrictedWords.MARKER);
  }

  private List<JournalEntry> asGiven(Journal journal) {
    long last = reader.familyGivenUntil().orElse(Long.MAX_VALUE);
    return journal.stream().filter(entry -> entry.sequence() <= last).toList();
  }

  private static FamilyMember corrected(FamilyMember then, FamilyMember now) {
    Value missing = now.nameErased() ? new Value.Erased() : new Value.NotKnown();
    return then.with(
        SEARCHED_BY.stream()
            .filter(then.details()::containsKey)
            .collect(Collectors.toMap(id -> id, id -> now.details().getOrDefault(id, missing))));
  }

  private Predicate<String> unsafeAddresses() {
    WarnedAddresses warned =
        WarnedAddresses.in(caseFile.journal(), caseFile.frameworks().meanings());
    long asAt = reader.familyGivenUntil().orElse(Long.MAX_VALUE);
    return member -> warned.hides(member, asAt);
  }
}
