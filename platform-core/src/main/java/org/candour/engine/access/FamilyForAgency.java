package org.candour.engine.access;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.validation.KnownEntry;

/**
 * What a person who is not a full reader may know of the family: no address that has a safety
 * warning and, once their agency has answered, no later change but a corrected name or birth date.
 */
record FamilyForAgency(CaseFile caseFile, CaseReader reader) {
  private static final Set<String> SEARCHED_BY =
      Set.of(FamilyFields.NAME, FamilyFields.OTHER_NAMES, FamilyFields.BORN);
  private static final Set<String> WARNINGS =
      Set.of(FamilyFields.DO_NOT_CONTACT, ContactFields.SAFETY_WARNING);

  /** Leaves out a relative who was removed since, who may have been added by mistake. */
  Family family() {
    Family now = Family.of(caseFile.journal(), Instant.MAX);
    Family given = Family.of(untilAnswered(), Instant.MAX);
    Predicate<FamilyMember> unsafe = unsafeAddresses();
    List<FamilyMember> shown =
        given.members().stream()
            .flatMap(
                then -> now.member(then.id()).map(current -> corrected(then, current)).stream())
            .map(
                member ->
                    unsafe.test(member)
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
    Facts given = new CaseJournalIndex(Instant.MAX, caseFile.withJournal(untilAnswered())).facts();
    boolean unsafe =
        addresses.stream()
            .map(id -> new FamilyMember(Family.SUBJECT, Map.of(FamilyFields.ADDRESS, given.of(id))))
            .anyMatch(unsafeAddresses());
    Map<String, Value> limited = new HashMap<>(facts);
    for (String id : addresses) {
      limited.compute(id, (same, value) -> unsafe ? null : given.values().get(id));
    }
    return limited;
  }

  private List<JournalEntry> untilAnswered() {
    long last = reader.answeredAt().orElse(Long.MAX_VALUE);
    return caseFile.journal().stream().filter(entry -> entry.sequence() <= last).toList();
  }

  private static FamilyMember corrected(FamilyMember then, FamilyMember now) {
    return then.with(
        SEARCHED_BY.stream()
            .filter(then.details()::containsKey)
            .collect(
                Collectors.toMap(
                    id -> id, id -> now.details().getOrDefault(id, new Value.NotKnown()))));
  }

  /** A warning covers everyone in that person's household or at their address. */
  private Predicate<FamilyMember> unsafeAddresses() {
    Set<String> ids = warned();
    List<FamilyMember> warned =
        Family.includingRemoved(caseFile.journal()).members().stream()
            .filter(member -> ids.contains(member.id()))
            .toList();
    return member ->
        warned.stream()
            .anyMatch(
                other ->
                    other.id().equals(member.id())
                        || (other.inHousehold() && member.inHousehold())
                        || sharesAddress(member, other));
  }

  private static boolean sharesAddress(FamilyMember member, FamilyMember other) {
    String first = member.address().map(SearchNormaliser::of).orElse("");
    String second = other.address().map(SearchNormaliser::of).orElse("");
    return !first.isEmpty()
        && !second.isEmpty()
        && (first.startsWith(second) || second.startsWith(first));
  }

  /** An erased warning still counts, so that erasing it reveals nothing. */
  private Set<String> warned() {
    Map<String, Map<String, Value>> details = new HashMap<>();
    for (KnownEntry known : caseFile.journal().known()) {
      memberOf(known.event())
          .filter(member -> known.isActive())
          .ifPresent(
              member ->
                  details
                      .computeIfAbsent(member, id -> new HashMap<>())
                      .putAll(known.event().answers()));
    }
    details
        .values()
        .removeIf(
            own ->
                WARNINGS.stream()
                    .flatMap(id -> Stream.ofNullable(own.get(id)))
                    .map(Value::open)
                    .noneMatch(FamilyForAgency::warns));
    return details.keySet();
  }

  private static Optional<String> memberOf(JournalEvent event) {
    if (event instanceof ContactEvent.ContactDetailsRecorded recorded) {
      return Optional.of(recorded.member());
    }
    return event instanceof FamilyEvent change ? Optional.of(change.member()) : Optional.empty();
  }

  private static boolean warns(Value value) {
    return value instanceof Value.Erased
        || value.equals(new Value.YesNo(true))
        || (value instanceof Value.Text text && !text.text().isBlank());
  }
}
