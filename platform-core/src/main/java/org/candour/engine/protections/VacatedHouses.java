package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.matching.AddressMatcher;
import org.candour.engine.protections.WarnedAddresses.Detail;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The houses that the business unit has released from a hidden person's household, by answering no
 * for someone who lives there. A mother who flees is often still listed in the household, and the
 * family home need not stay hidden with her refuge.
 *
 * <p>Only the answer releases a house. It must follow the hiding, and the hidden person must then
 * be known to live elsewhere, so that no later move, correction or erasure reveals anything.
 *
 * <p>Answering no to {@code hide-address} is therefore a decision about a protection, even for a
 * person whose own address was not hidden. {@code CaseCommandHandler} refuses a no that would
 * change nothing.
 */
final class VacatedHouses {
  private static final Value NO = new Value.YesNo(false);

  private final Journal journal;
  private final PersonDetails addresses;
  private final PersonDetails households;
  private final AddressMatcher matcher;
  private final Map<String, String> mentioned = new HashMap<>();

  /**
   * The entry in which the business unit last answered no for each person, if that still applies.
   */
  private final Map<String, Long> answeredNo = new HashMap<>();

  private final Map<String, Long> firstHidden = new HashMap<>();
  private final Map<String, Long> lastHidden = new HashMap<>();

  VacatedHouses(
      Journal journal,
      PersonDetails addresses,
      PersonDetails households,
      Function<String, PersonWarnings> now,
      AddressMatcher matcher) {
    this.matcher = matcher;
    this.journal = journal;
    this.addresses = addresses;
    this.households = households;
    journal
        .active(FurtherReferralEvent.AboutPerson.class)
        .forEach(person -> mentioned.put(person.mention(), person.personId()));
    Map<String, PersonWarnings> people = new HashMap<>();
    for (KnownEntry known : journal.active().toList()) {
      JournalEvent event = known.event();
      Optional<String> about = WarnedAddresses.memberOf(event);
      if (about.isEmpty() || WarnedAddresses.holdsFacts(event)) {
        continue;
      }
      String member = about.get();
      PersonWarnings before = people.getOrDefault(member, PersonWarnings.NONE);
      PersonWarnings after = before.after(event.answers());
      people.put(member, after);
      if (after.hidesAddress() && !before.hidesAddress()) {
        firstHidden.putIfAbsent(member, known.sequence());
        lastHidden.put(member, known.sequence());
      }
      if (isDecision(known) && now.apply(member).answer().equals(Optional.of(false))) {
        answeredNo.put(member, known.sequence());
      }
    }
  }

  /** A copied answer, or one that came with a further referral, is no one's decision here. */
  private boolean isDecision(KnownEntry known) {
    JournalEntry entry = known.entry();
    return Stream.ofNullable(known.event().answers().get(FamilyFields.HIDE_ADDRESS))
            .map(Value::open)
            .anyMatch(NO::equals)
        && !entry.metadata().by().equals(Actor.SERVICE)
        && journal.stream()
            .noneMatch(
                other ->
                    other.event() instanceof FurtherReferralEvent.ReferralAdded
                        && other.metadata().equals(entry.metadata()));
  }

  /** Returns the addresses that are no longer hidden as part of a person's household. */
  List<Detail> releasedFrom(String member) {
    String person = personOf(member);
    List<Detail> released = new ArrayList<>();
    answeredNo.forEach(
        (other, sequence) -> {
          if (wasHiddenBefore(person, sequence)
              && livesApart(person, sequence)
              && livesApart(person, Long.MAX_VALUE)) {
            addresses
                .of(other, sequence)
                .filter(house -> !isCorrectedAfter(sequence, person, house))
                .flatMap(this::sameHouse)
                .filter(address -> !mayLiveAt(person, WarnedAddresses.text(address)))
                .forEach(released::add);
          }
        });
    return released;
  }

  boolean mayLiveAt(String person, String address) {
    return !livesApart(person, Long.MAX_VALUE)
        || ownAddresses(person)
            .anyMatch(
                own -> isErased(own) || matcher.mayBeSame(WarnedAddresses.text(own), address));
  }

  /**
   * The record follows the whole command, so an answer that came with the hiding does not count.
   */
  private boolean wasHiddenBefore(String person, long sequence) {
    return lastHidden.getOrDefault(person, Long.MAX_VALUE) < sequence
        && journal
            .activeEntries(ProtectionsRecorded.class)
            .filter(known -> known.sequence() < sequence)
            .flatMap(known -> ((ProtectionsRecorded) known.event()).addresses().stream())
            .anyMatch(address -> address.member().equals(person));
  }

  /** A member of the household who has no address of their own lives at the household's. */
  private boolean livesApart(String person, long asAt) {
    return addresses.of(person, asAt).anyMatch(address -> !WarnedAddresses.text(address).isBlank())
        || households.of(person, asAt).anyMatch(answer -> answer.value().equals(NO));
  }

  /** Returns each address that a person has had while it was hidden. */
  private Stream<Detail> ownAddresses(String person) {
    long since = firstHidden.getOrDefault(person, 0L);
    return Stream.concat(
        addresses.of(person, since),
        addresses.all().stream()
            .filter(
                address ->
                    personOf(address.member()).equals(person) && address.answer().place() > since));
  }

  private boolean isCorrectedAfter(long sequence, String person, Detail house) {
    Set<Long> entries = new HashSet<>(Set.of(house.answer().place()));
    journal.stream()
        .filter(
            entry ->
                WarnedAddresses.memberOf(entry.event())
                    .map(this::personOf)
                    .equals(Optional.of(person)))
        .forEach(entry -> entries.add(entry.sequence()));
    Set<String> fields = new HashSet<>(Set.of(Corrected.WITHDRAWN, FamilyFields.HOUSEHOLD));
    addresses.all().forEach(address -> fields.add(address.answer().field()));
    return journal.stream()
        .anyMatch(
            entry ->
                entry.sequence() > sequence
                    && entry.event() instanceof Corrected correction
                    && entries.contains(correction.sequence())
                    && fields.contains(correction.field()));
  }

  private Stream<Detail> sameHouse(Detail house) {
    String text = WarnedAddresses.text(house);
    return addresses.all().stream()
        .filter(
            other ->
                !text.isBlank()
                    && (text.equalsIgnoreCase(WarnedAddresses.text(other))
                        || matcher.isSameHouse(text, WarnedAddresses.text(other))));
  }

  private static boolean isErased(Detail address) {
    return address.value() instanceof Value.Erased
        || WarnedAddresses.text(address).contains(Value.Erased.MARKER);
  }

  private String personOf(String member) {
    return mentioned.getOrDefault(member, member);
  }
}
