package org.candour.engine.contacts;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ContactEvent.ContactDetailsRecorded;
import org.candour.domain.journal.ContactEvent.FamilyContactNamed;
import org.candour.domain.journal.ContactEvent.PromiseClosed;
import org.candour.domain.journal.ContactEvent.PromiseMade;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The people whom the reviews of a case contact, and what the family has been promised.
 *
 * @param people every living adult relative, each subject or child once they are included, and the
 *     practitioners
 * @param children the relatives who were children when they were listed, and are not included yet
 */
public record Contacts(List<Contact> people, List<Contact> children, List<Promise> promises) {
  /** The most practitioners in one case. */
  public static final int MAX_PRACTITIONERS = 100;

  public static final String ADULT_OVERLOOKED =
      "Nothing is recorded about contact with a living subject of the review.";

  private static final String PRACTITIONER = "practitioner-";

  public Contacts {
    people = List.copyOf(people);
    children = List.copyOf(children);
    promises = List.copyOf(promises);
  }

  /** Builds the lists from a case's entries, which must be in order. */
  public static Contacts of(Journal journal, Meanings meanings) {
    Family family = Family.of(journal, Instant.MAX).withDeathsOfSubjects(meanings);
    Predicate<String> isSubject = id -> family.member(id).filter(family::isAnySubject).isPresent();
    Map<String, Long> listedAt = new LinkedHashMap<>();
    Map<String, Map<String, Value>> details = new HashMap<>();
    Map<String, Promise> promises = new LinkedHashMap<>();
    Set<String> children = new LinkedHashSet<>();
    for (KnownEntry known : journal.known()) {
      JournalEvent event = known.event();
      if (!known.isActive()) {
        continue;
      }
      if (event instanceof FamilyEvent.RelativeAdded added && !isSubject.test(added.member())) {
        listedAt.put(added.member(), known.sequence());
        if (family
            .member(added.member())
            .flatMap(member -> member.isChildOn(known.happened().day()))
            .orElse(false)) {
          children.add(added.member());
        }
      } else if (event instanceof ContactDetailsRecorded recorded && !isOnlySuspicion(recorded)) {
        listedAt.putIfAbsent(recorded.member(), known.sequence());
        children.remove(recorded.member());
        Map<String, Value> own = details.computeIfAbsent(recorded.member(), id -> new HashMap<>());
        recorded.answers().forEach((id, value) -> own.put(id, value.open()));
        own.remove(ContactFields.SUSPECTED);
        own.values()
            .removeIf(value -> value instanceof Value.NotKnown || value.displayText().isBlank());
      } else if (event instanceof ContactEvent.ContactMade made
          && (isSubject.test(made.member()) || children.contains(made.member()))) {
        children.remove(made.member());
        listedAt.putIfAbsent(made.member(), known.sequence());
      } else if (event instanceof PromiseMade made) {
        Value text = made.answers().getOrDefault(ContactFields.PROMISE, new Value.NotKnown());
        promises.put(
            made.promise(),
            new Promise(
                made.promise(),
                known.sequence(),
                made.member(),
                made.dueOn(),
                text,
                Optional.empty()));
      } else if (event instanceof PromiseClosed closed) {
        promises.computeIfPresent(
            closed.promise(),
            (id, open) ->
                new Promise(
                    id,
                    open.sequence(),
                    open.member(),
                    open.by(),
                    open.text(),
                    Optional.of(known)));
      }
    }
    listedAt.keySet().removeAll(children);
    List<Contact> people = new ArrayList<>();
    listedAt.forEach(
        (id, sequence) ->
            contact(id, sequence, details.getOrDefault(id, Map.of()), family)
                .ifPresent(people::add));
    return new Contacts(
        people,
        children.stream().flatMap(id -> contact(id, 0, Map.of(), family).stream()).toList(),
        List.copyOf(promises.values()));
  }

  /**
   * Returns the lists with each subject under their own name, and with a living subject or child
   * even if they are not yet included.
   *
   * @param family the family with the case's facts applied, because those hold the subject's name
   *     and death
   */
  public Contacts withSubject(Family family) {
    List<Contact> all = new ArrayList<>(people);
    all.addAll(children);
    all.replaceAll(
        person ->
            family
                .member(person.id())
                .map(
                    member ->
                        new Contact(
                            person.id(),
                            family.distinctName(member),
                            family.relationshipOf(member),
                            person.listedAt(),
                            person.doNotContact(),
                            person.details()))
                .orElse(person));
    if (family.firstErased()) {
      all.removeIf(person -> person.id().equals(Family.SUBJECT));
    }
    family.subjects().stream()
        .filter(subject -> person(subject.id()).isEmpty())
        .forEach(subject -> contact(subject.id(), 0, Map.of(), family).ifPresent(all::add));
    return new Contacts(all, List.of(), promises);
  }

  /** Saying whether a child or a subject is suspected must not make contact with them owed. */
  private static boolean isOnlySuspicion(ContactDetailsRecorded recorded) {
    return recorded.answers().containsKey(ContactFields.SUSPECTED)
        && ContactFields.OF_FAMILY_MEMBER.stream()
            .noneMatch(detail -> recorded.answers().containsKey(detail.id()));
  }

  private static Optional<Contact> contact(
      String id, long sequence, Map<String, Value> details, Family family) {
    if (isPractitioner(id)) {
      Contact unnamed = new Contact(id, "", "", sequence, false, details);
      String role =
          Stream.of(ContactFields.ROLE, ContactFields.ORGANISATION)
              .flatMap(field -> unnamed.detail(field).stream())
              .collect(Collectors.joining(", "));
      return unnamed
          .detail(ContactFields.NAME)
          .map(name -> new Contact(id, name, role, sequence, false, details));
    }
    return family
        .member(id)
        // The first subject's birth is a fact of the case, which this family does not have.
        .filter(member -> !member.hasDied() && (member.isSubject() || !member.isUnborn()))
        .map(
            member ->
                new Contact(
                    id,
                    family.distinctName(member),
                    family.relationshipOf(member),
                    sequence,
                    member.doNotContact(),
                    details));
  }

  /** Whether a named, living subject who may be an adult is neither included nor left out. */
  public boolean overlooksAdult(Family family, LocalDate today) {
    return withSubject(family).people().stream()
        .filter(person -> !person.isIncluded())
        .flatMap(person -> family.member(person.id()).stream())
        .filter(family::isAnySubject)
        .anyMatch(subject -> subject.name().isPresent() && !subject.isChildOn(today).orElse(false));
  }

  /** Returns who leads contact with the family. */
  public static Optional<PersonId> lead(List<JournalEntry> journal) {
    for (int index = journal.size() - 1; index >= 0; index--) {
      JournalEntry entry = journal.get(index);
      if (entry.event() instanceof FamilyContactNamed named && entry.effective()) {
        return Optional.of(named.person());
      }
    }
    return Optional.empty();
  }

  /** Returns the id of the next practitioner to be added to a case. */
  public static String nextPractitioner(List<JournalEntry> journal) {
    long added =
        journal.stream()
            .map(JournalEntry::event)
            .filter(ContactDetailsRecorded.class::isInstance)
            .map(event -> ((ContactDetailsRecorded) event).member())
            .filter(Contacts::isPractitioner)
            .distinct()
            .count();
    return PRACTITIONER + (added + 1);
  }

  public static boolean isPractitioner(String id) {
    return id.startsWith(PRACTITIONER);
  }

  /** Returns the family or the practitioners, including any who are left out. */
  public List<Contact> in(StepItems.ForEach list) {
    return people.stream()
        .filter(person -> person.isPractitioner() == (list == StepItems.ForEach.PRACTITIONER))
        .toList();
  }

  public Optional<Contact> person(String id) {
    return people.stream().filter(person -> person.id().equals(id)).findFirst();
  }

  public Optional<Promise> promise(String id) {
    return promises.stream().filter(promise -> promise.id().equals(id)).findFirst();
  }
}
