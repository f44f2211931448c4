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
 * warning and, once their agency has answered, no later change but a corrected name or birth date.
 */
record FamilyForAgency(CaseFile caseFile, CaseReader reader) {
  private static final Set<String> SEARCHED_BY =
      Set.of(FamilyFields.NAME, FamilyFields.OTHER_NAMES, FamilyFields.BORN);

  /** Leaves out a relative who was removed since, who may have been added by mistake. */
  Family family() {
    Journal journal = readable();
    Family now = Family.of(journal, Instant.MAX);
    Family given = Family.of(untilAnswered(journal), Instant.MAX);
    Predicate<String> unsafe = unsafeAddresses();
    List<FamilyMember> shown =
        given.members().stream()
            .flatMap(
                then -> now.member(then.id()).map(current -> corrected(then, current)).stream())
            .map(
                member ->
                    unsafe.test(member.id())
                            || isPartlyWithheld(member.details().get(FamilyFields.ADDRESS))
                        ? member.with(Map.of(FamilyFields.ADDRESS, new Value.NotKnown()))
                        : member)
            .toList();
    return new Family(shown.get(0), shown.subList(1, shown.size())).identifyingDetails();
  }

  /** Applies the same limits to the facts in which a framework keeps the subject's address. */
  Map<String, Value> limitAddress(Map<String, Value> facts) {
    Meanings meanings = caseFile.frameworks().meanings();
    List<String> addresses =
        facts.keySet().stream().filter(id -> meanings.of(id).locatesSubject()).toList();
    if (addresses.isEmpty()) {
      return facts;
    }
    Facts given =
        new CaseJournalIndex(Instant.MAX, caseFile.withJournal(untilAnswered(readable()))).facts();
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

  private List<JournalEntry> untilAnswered(Journal journal) {
    long last = reader.answeredAt().orElse(Long.MAX_VALUE);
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
        new WarnedAddresses(caseFile.journal(), caseFile.frameworks().meanings());
    long asAt = reader.answeredAt().orElse(Long.MAX_VALUE);
    return member -> warned.hides(member, asAt);
  }
}
