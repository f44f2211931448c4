package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.Whereabouts;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.matching.AddressMatcher;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The answers that say where a person with a hidden address lives: their own address, their
 * household's, and any that may be the same place. Once recorded, an answer stays protected until a
 * person reveals it. {@link PersonWarnings} says whose address is hidden.
 */
public final class WarnedAddresses {
  /** The details that hide a person's address, unless someone answers that it is safe. */
  public static final Set<String> WARNINGS =
      Set.of(FamilyFields.DO_NOT_CONTACT, ContactFields.SAFETY_WARNING);

  /** Stands for the person with the warning, when that is in another case. */
  public static final String IN_ANOTHER_CASE = "";

  private static final Set<String> ADDRESSES =
      Set.of(FamilyFields.ADDRESS, ContactFields.POSTAL_ADDRESS);
  private static final Value YES = new Value.YesNo(true);

  /** One answer about a person, as corrected. */
  record Detail(String member, AnswerKey answer, Value value) {}

  /** The protected answers as they are known without the policy. */
  private record Answers(Set<AnswerKey> keys) {}

  private final PersonDetails addresses;
  private final PersonDetails households;
  private final AddressMatcher matcher = new AddressMatcher();
  private final Map<String, PersonWarnings> people = new TreeMap<>();

  /** The people whose address is hidden. */
  private final Set<String> warned = new TreeSet<>();

  private final Set<Whereabouts> covered = new LinkedHashSet<>();
  private final Set<String> released = new HashSet<>();
  private final VacatedHouses vacated;

  /** Reads the whole of a case, once for each state of its journal. */
  public static WarnedAddresses in(Journal journal, Meanings meanings) {
    return journal
        .whole()
        .derive(
            WarnedAddresses.class,
            meanings,
            all -> new WarnedAddresses(all, fact -> meanings.of(fact).locatesSubject()));
  }

  private static WarnedAddresses withoutPolicy(Journal journal) {
    return journal.derive(WarnedAddresses.class, all -> new WarnedAddresses(all, fact -> false));
  }

  /**
   * Returns the protected answers without consulting the policy. An address among the case's facts
   * is then known by its record, which is written with the entry that makes it unsafe.
   */
  static Set<AnswerKey> answersIn(Journal journal) {
    return journal.derive(Answers.class, WarnedAddresses::findAnswers).keys();
  }

  private static Answers findAnswers(Journal journal) {
    return new Answers(
        mayHideAny(journal)
            ? withoutPolicy(journal).covered.stream()
                .map(Whereabouts::answer)
                .collect(Collectors.toUnmodifiableSet())
            : Set.of());
  }

  /** Returns the protections that cover each of the answers that {@link #answersIn} returns. */
  static Map<AnswerKey, Set<ProtectionKey>> protectionsIn(Journal journal) {
    Map<AnswerKey, Set<ProtectionKey>> keys = new LinkedHashMap<>();
    if (answersIn(journal).isEmpty()) {
      return keys;
    }
    Map<String, String> personOf = new HashMap<>();
    journal
        .active(FurtherReferralEvent.AboutPerson.class)
        .forEach(person -> personOf.put(person.mention(), person.personId()));
    List<AnswerKey> houses =
        carriedIn(journal)
            .flatMap(known -> ((ProtectionsRecorded) known.event()).addresses().stream())
            .map(Whereabouts::answer)
            .toList();
    for (Whereabouts address : withoutPolicy(journal).covered) {
      Set<ProtectionKey> covering = keys.computeIfAbsent(address.answer(), any -> new HashSet<>());
      if (!address.member().equals(IN_ANOTHER_CASE)) {
        covering.add(
            ProtectionKey.address(personOf.getOrDefault(address.member(), address.member())));
      } else if (houses.contains(address.answer())) {
        covering.add(ProtectionKey.house(address.answer()));
      } else { // it may be the same place as one of them
        houses.stream().map(ProtectionKey::house).forEach(covering::add);
      }
    }
    return keys;
  }

  /** A quick test that most cases fail. If it is false, no address in the case is hidden. */
  public static boolean mayHideAny(Journal journal) {
    return everWarned(journal) || carriedIn(journal).findAny().isPresent();
  }

  /** Whether a case has recorded a warning for anyone, even if it has been lifted. */
  public static boolean everWarned(Journal journal) {
    return journal.stream()
        .anyMatch(entry -> PersonWarnings.NONE.after(entry.event().answers()).any());
  }

  /**
   * Whether an event answers the policy's questions about a subject, and not the family's details.
   */
  public static boolean holdsFacts(JournalEvent event) {
    return event instanceof ReviewEvent.FactsRecorded
        || event instanceof FurtherReferralEvent.FactsReferred
        || event instanceof FamilyEvent.SubjectRecorded;
  }

  /** Returns the entries that each protect one address because of a warning in another case. */
  public static Stream<KnownEntry> carriedIn(Journal journal) {
    return journal.stream().noneMatch(entry -> entry.event() instanceof ProtectionsRecorded)
        ? Stream.empty()
        : journal
            .activeEntries(ProtectionsRecorded.class)
            .filter(
                known ->
                    ((ProtectionsRecorded) known.event())
                        .addresses().stream()
                            .anyMatch(address -> address.member().equals(IN_ANOTHER_CASE)));
  }

  private WarnedAddresses(Journal journal, Predicate<String> isAddressFact) {
    List<Detail> places = new ArrayList<>();
    List<Detail> atHome = new ArrayList<>();
    List<Whereabouts> recorded =
        journal
            .active(ProtectionsRecorded.class)
            .flatMap(entry -> entry.addresses().stream())
            .toList();
    Set<AnswerKey> known = recorded.stream().map(Whereabouts::answer).collect(Collectors.toSet());
    for (Detail detail : journal.active().flatMap(WarnedAddresses::details).toList()) {
      String field = detail.answer().field();
      boolean fact = holdsFacts(journal.find(detail.answer().place()).orElseThrow().event());
      if (fact
          ? isAddressFact.test(field) || known.contains(detail.answer())
          : ADDRESSES.contains(field)) {
        places.add(detail);
      } else if (!fact && field.equals(FamilyFields.HOUSEHOLD)) {
        atHome.add(detail);
      }
    }
    addresses = new PersonDetails(places);
    households = new PersonDetails(atHome);
    journal.active().map(KnownEntry::event).forEach(this::readWarnings);
    journal.active(FurtherReferralEvent.AboutPerson.class).forEach(this::followFamily);
    people.keySet().stream().filter(person -> of(person).hidesAddress()).forEach(warned::add);
    carriedIn(journal).findAny().ifPresent(entry -> warned.add(IN_ANOTHER_CASE));
    recorded.stream().filter(address -> warned.contains(address.member())).forEach(covered::add);
    vacated = new VacatedHouses(journal, addresses, households, this::of, matcher);
    List<Detail> ofHousehold = places.stream().filter(this::isOfHousehold).toList();
    Map<String, List<Detail>> samePlaces = new HashMap<>();
    for (String member : warned) {
      addresses.of(member, Long.MAX_VALUE).forEach(address -> cover(address, member));
      coverHousehold(member, ofHousehold);
      for (Detail address : vacated.releasedFrom(member)) {
        covered.remove(new Whereabouts(address.answer(), member));
        released.add(text(address));
      }
      coverSamePlaces(member, place -> samePlaces.computeIfAbsent(place, this::samePlaces));
    }
  }

  private void readWarnings(JournalEvent event) {
    memberOf(event)
        .filter(member -> !holdsFacts(event))
        .ifPresent(member -> people.put(member, of(member).after(event.answers())));
  }

  /**
   * What a further referral says about a member of the family is protected while they have a
   * warning.
   */
  private void followFamily(FurtherReferralEvent.AboutPerson person) {
    people.put(person.mention(), of(person.personId()));
  }

  /** Returns what this case records about the danger to or from one person. */
  public PersonWarnings of(String person) {
    return people.getOrDefault(person, PersonWarnings.NONE);
  }

  /** Whether a person has a mark, a warning or a hidden address. */
  public boolean hasWarning(String person) {
    return warned.contains(person) || of(person).any();
  }

  /** Whether anyone in the case has a mark, a warning or a hidden address. */
  public boolean hasWarnings() {
    return hidesAny() || people.values().stream().anyMatch(PersonWarnings::any);
  }

  /** Whether the case hides anyone's address. */
  public boolean hidesAny() {
    return !warned.isEmpty();
  }

  /** Returns every protected answer, whether or not it is recorded yet. */
  public List<Whereabouts> all() {
    return List.copyOf(covered);
  }

  /** Returns every address in the case, by its answer. */
  public Map<AnswerKey, String> typed() {
    Map<AnswerKey, String> typed = new LinkedHashMap<>();
    addresses.all().stream()
        .filter(address -> !text(address).isBlank())
        .forEach(address -> typed.put(address.answer(), text(address)));
    return typed;
  }

  /** Returns those that a warning in this case protects. */
  public Set<String> unsafe() {
    Map<AnswerKey, String> typed = typed();
    return covered.stream()
        .filter(address -> !address.member().equals(IN_ANOTHER_CASE))
        .flatMap(address -> Stream.ofNullable(typed.get(address.answer())))
        .collect(Collectors.toSet());
  }

  /** Returns the addresses that are hidden because of one person, each as it was typed. */
  public List<String> hiddenFor(String person) {
    return addresses.all().stream()
        .filter(address -> isCovered(address, person))
        .map(WarnedAddresses::text)
        .filter(text -> !text.isBlank())
        .distinct()
        .toList();
  }

  /**
   * Someone's present address, which is hidden only because of a person who seems to live
   * elsewhere.
   *
   * @param since the last entry that said where either of them lives
   */
  public record Home(String resident, String address, long since) {}

  /** Returns the homes that are hidden with a person's address, and that a no would show. */
  static List<Home> homesHiddenWith(String person, Journal journal) {
    return withoutPolicy(journal).homesHiddenWith(person);
  }

  private List<Home> homesHiddenWith(String person) {
    long moved =
        Stream.concat(addresses.of(person).stream(), households.of(person).stream())
            .mapToLong(detail -> detail.answer().place())
            .max()
            .orElse(0);
    return addresses.present().stream()
        .filter(address -> !warned.contains(address.member()))
        .filter(address -> isCovered(address, person) && !text(address).isBlank())
        .filter(
            address ->
                warned.stream()
                    .noneMatch(
                        other -> isCovered(address, other) && mayLiveAt(other, text(address))))
        .map(
            address ->
                new Home(
                    address.member(), text(address), Math.max(moved, address.answer().place())))
        .toList();
  }

  /** Whether the business unit has answered that a house of someone's household is safe to show. */
  public boolean isReleased(String address) {
    return released.contains(address);
  }

  /** Whether a person whose address is hidden may live at an address. */
  public boolean mayLiveAt(String person, String address) {
    return vacated.mayLiveAt(person, address);
  }

  /** Whether a person's address is protected, either now or as it stood at an entry. */
  public boolean hides(String member, long asAt) {
    return warned.contains(member)
        || Stream.concat(addresses.of(member, asAt), addresses.of(member, Long.MAX_VALUE))
            .anyMatch(address -> warned.stream().anyMatch(person -> isCovered(address, person)));
  }

  private void coverHousehold(String member, List<Detail> ofHousehold) {
    // The answer is recorded too, so that it still counts once it is erased.
    Optional<Detail> atHome =
        households
            .of(member, Long.MAX_VALUE)
            .filter(answer -> answer.value().equals(YES) || isCovered(answer, member))
            .findFirst();
    atHome.ifPresent(answer -> cover(answer, member));
    if (atHome.isPresent() || member.equals(Family.SUBJECT)) {
      ofHousehold.forEach(address -> cover(address, member));
    }
  }

  private boolean isOfHousehold(Detail address) {
    return address.member().equals(Family.SUBJECT)
        || Stream.concat(
                households.of(address.member(), address.answer().place()),
                households.of(address.member(), Long.MAX_VALUE))
            .anyMatch(answer -> answer.value().equals(YES));
  }

  private void coverSamePlaces(String member, Function<String, List<Detail>> samePlaces) {
    List<Detail> places =
        new ArrayList<>(
            addresses.all().stream().filter(address -> isCovered(address, member)).toList());
    Set<String> followed = new HashSet<>();
    for (int next = 0; next < places.size(); next++) {
      String place = text(places.get(next));
      for (Detail other : followed.add(place) ? samePlaces.apply(place) : List.<Detail>of()) {
        if (!isCovered(other, member)) {
          cover(other, member);
          places.add(other);
        }
      }
    }
  }

  private List<Detail> samePlaces(String place) {
    return addresses.all().stream().filter(other -> matcher.mayBeSame(place, text(other))).toList();
  }

  static String text(Detail address) {
    return address.value() instanceof Value.Text typed ? typed.text() : "";
  }

  private void cover(Detail detail, String member) {
    if (!(detail.value() instanceof Value.Erased)) {
      covered.add(new Whereabouts(detail.answer(), member));
    }
  }

  private boolean isCovered(Detail detail, String member) {
    return covered.contains(new Whereabouts(detail.answer(), member));
  }

  private static Stream<Detail> details(KnownEntry known) {
    return memberOf(known.event()).stream()
        .flatMap(
            member ->
                new TreeMap<>(known.event().answers())
                    .entrySet().stream()
                        .map(
                            answer ->
                                new Detail(
                                    member,
                                    new AnswerKey(known.sequence(), answer.getKey()),
                                    answer.getValue().open())));
  }

  public static Optional<String> memberOf(JournalEvent event) {
    if (event instanceof ContactEvent.ContactDetailsRecorded recorded) {
      return Optional.of(recorded.member());
    }
    if (event instanceof FurtherReferralEvent.AboutPerson person) {
      return Optional.of(person.mention());
    }
    if (event instanceof FamilyEvent change) {
      return Optional.of(change.member());
    }
    return event instanceof ReviewEvent.FactsRecorded
        ? Optional.of(Family.SUBJECT)
        : Optional.empty();
  }

  /** An erased warning still counts, so that erasing it reveals nothing. */
  public static boolean warns(Value value) {
    return value instanceof Value.Erased
        || value.equals(YES)
        || (value instanceof Value.Text text && !text.text().isBlank());
  }
}
