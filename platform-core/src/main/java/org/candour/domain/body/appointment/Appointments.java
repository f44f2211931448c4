package org.candour.domain.body.appointment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.jspecify.annotations.Nullable;

/** A partnership's appointment history, queryable by date. */
public final class Appointments {
  private final List<Appointment> all;
  private final List<Appointment> reserved;

  // Indexed because every step of every case looks up appointments, and a partnership has hundreds.
  private final Map<PersonId, List<Appointment>> byPerson;
  private final Map<Holding, List<Appointment>> byHolding;
  private final List<Appointment> left;
  private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();

  public Appointments(List<Appointment> all) {
    this(all, List.of());
  }

  /**
   * Creates the history.
   *
   * @param reserved those kept for people who have yet to accept an invitation. They confer nothing
   */
  public Appointments(List<Appointment> all, List<Appointment> reserved) {
    this.reserved = List.copyOf(reserved);
    this.all = List.copyOf(all);
    this.byPerson = all.stream().collect(Collectors.groupingBy(Appointment::person));
    this.byHolding = all.stream().collect(Collectors.groupingBy(Appointment::holding));
    this.left = all.stream().filter(a -> a.left().isPresent()).toList();
  }

  /** Returns the one value of a type that is kept for as long as these appointments are in use. */
  public <T> T derived(Class<T> type, Supplier<T> derivation) {
    return type.cast(derived.computeIfAbsent(type, unused -> derivation.get()));
  }

  public List<Appointment> all() {
    return all;
  }

  /** Returns the appointments that wait for an invitation to be accepted. */
  public List<Appointment> reserved() {
    return reserved;
  }

  /** Returns the person's appointments on a day. */
  public List<Appointment> heldBy(PersonId person, LocalDate day) {
    return held(byPerson.get(person), day);
  }

  /** Returns the appointments to exactly this holding on a day. */
  public List<Appointment> to(Holding holding, LocalDate day) {
    return held(byHolding.get(holding), day);
  }

  private static List<Appointment> held(@Nullable List<Appointment> appointments, LocalDate day) {
    if (appointments == null) {
      return List.of();
    }
    List<Appointment> held = new ArrayList<>(appointments);
    held.removeIf(a -> !a.isActiveOn(day));
    return Collections.unmodifiableList(held);
  }

  /** Returns the holders of a post on a day. */
  public List<PersonId> holdersOf(String post, LocalDate day) {
    return holding(new HoldsPost(post), day);
  }

  /** Returns the people appointed to exactly this holding on a day. */
  public List<PersonId> holding(Holding holding, LocalDate day) {
    return to(holding, day).stream().map(Appointment::person).distinct().toList();
  }

  /** Returns whether the post has a holder for the given agency on a day. */
  public boolean hasHolder(String post, String agency, LocalDate day) {
    return to(new HoldsPost(post), day).stream().anyMatch(a -> a.agency().equals(agency));
  }

  public Set<String> postsOf(PersonId person, LocalDate day) {
    Set<String> posts = new HashSet<>();
    for (Appointment appointment : heldBy(person, day)) {
      if (appointment.holding() instanceof HoldsPost holds) {
        posts.add(holds.post());
      }
    }
    return Collections.unmodifiableSet(posts);
  }

  /** Returns the first of a person's roles in single reviews, to describe someone with no post. */
  public Optional<String> firstReviewRoleOf(PersonId person, LocalDate day) {
    return reviewRolesOf(person, day).stream().map(HoldsReviewRole::post).sorted().findFirst();
  }

  /** Returns the agencies a person represents on a day. */
  public Set<String> agenciesOf(PersonId person, LocalDate day) {
    Set<String> agencies = new HashSet<>();
    heldBy(person, day).forEach(appointment -> agencies.add(appointment.agency()));
    agencies.remove(Appointment.NO_AGENCY);
    return Collections.unmodifiableSet(agencies);
  }

  /** Returns the roles in single reviews that a person holds on a day. */
  public List<HoldsReviewRole> reviewRolesOf(PersonId person, LocalDate day) {
    return heldBy(person, day).stream()
        .map(Appointment::holding)
        .filter(HoldsReviewRole.class::isInstance)
        .map(HoldsReviewRole.class::cast)
        .toList();
  }

  /**
   * Returns the appointments without those that ended earlier on the same day as the given instant.
   * Permission checks use this view.
   */
  public Appointments at(Instant moment) {
    if (left.isEmpty()) {
      return this;
    }
    LocalDate day = LondonTime.dayOf(moment);
    Predicate<Appointment> gone = a -> a.isActiveOn(day) && !a.isActiveAt(moment);
    return left.stream().noneMatch(gone)
        ? this
        : new Appointments(all.stream().filter(gone.negate()).toList(), reserved);
  }

  /** Returns the instants at which appointments were ended during a day. */
  public List<Instant> departures() {
    return left.stream().map(appointment -> appointment.left().orElseThrow()).toList();
  }

  /** Returns every instant, past or to come, at which an appointment begins or ends. */
  public Stream<Instant> changes() {
    return Stream.concat(all.stream(), reserved.stream())
        .flatMap(
            a ->
                Stream.concat(
                    Stream.of(LondonTime.startOf(a.from())),
                    Stream.concat(a.left().stream(), a.until().map(LondonTime::endOf).stream())));
  }

  /** Returns a copy without the given appointment. */
  public Appointments without(Appointment appointment) {
    return new Appointments(all.stream().filter(a -> !a.equals(appointment)).toList(), reserved);
  }

  public Stream<Appointment> on(LocalDate day) {
    return all.stream().filter(a -> a.isActiveOn(day));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Appointments appointments && all.equals(appointments.all);
  }

  @Override
  public int hashCode() {
    return all.hashCode();
  }
}
