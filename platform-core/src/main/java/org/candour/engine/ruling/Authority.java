package org.candour.engine.ruling;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.body.appointment.Appointments;
import org.candour.body.appointment.Holding;
import org.candour.body.appointment.HoldsPost;
import org.candour.criteria.Facts;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.pathway.Owner;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Who is in a partnership's business unit and who scrutinises it at an instant. This depends on the
 * version and appointments in force at that instant, not on an event's date or a review's version.
 *
 * @param framework the version in force; without one there is no business unit or scrutineer
 * @param held the appointments at that instant
 */
public record Authority(Optional<Framework> framework, Appointments held, LocalDate day) {

  /** Selects the version and appointments in force at an instant. */
  public static Authority at(Instant moment, History frameworks, Appointments appointments) {
    LocalDate day = Civil.dayOf(moment);
    return new Authority(frameworks.on(day), appointments.at(moment), day);
  }

  /** Returns whether the person is in the business unit, which records on behalf of others. */
  public boolean runs(PersonId person) {
    return postsOf(person).stream().anyMatch(running()::contains);
  }

  /**
   * Returns whether an entry is a personal statement by an author outside the business unit, such
   * as an endorsement, an individual decision or a settlement. Only its author may correct it.
   */
  public static boolean isOwnWord(Entry entry, History frameworks, Appointments appointments) {
    Happening what = entry.what();
    boolean word =
        what instanceof EndorsementGiven
            || what instanceof Agreed
            || what instanceof RecordAnswered
            || ((what instanceof DecisionMade || what instanceof DisagreementSettled)
                && what.restsOn().isEmpty());
    return word && !ranThen(entry, frameworks, appointments);
  }

  /** Returns whether an entry's author was in the business unit when they recorded it. */
  public static boolean ranThen(Entry entry, History frameworks, Appointments appointments) {
    return at(entry.stamp().recorded(), frameworks, appointments).runs(entry.stamp().by().person());
  }

  /** Returns whether the person represents this agency. A scrutineer represents none. */
  public boolean speaksFor(PersonId person, String agency) {
    return !scrutinises(person) && held.agenciesOf(person, day).contains(agency);
  }

  /** Returns whether the person is a scrutineer. */
  public boolean scrutinises(PersonId person) {
    return postsOf(person).stream().anyMatch(scrutinising()::contains);
  }

  /** Returns everyone in the business unit. */
  public Set<PersonId> runners() {
    return running().stream()
        .flatMap(post -> held.holdersOf(post, day).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns whether this role is a business unit post. */
  public boolean runs(Holding holding) {
    return holding instanceof HoldsPost its && running().contains(its.post());
  }

  /**
   * Returns the name of the person's partnership-wide post (business unit or scrutineer), if any.
   */
  public Optional<String> office(PersonId person) {
    Set<String> theirs = postsOf(person);
    return first(running(), theirs)
        .or(() -> first(scrutinising(), theirs))
        .flatMap(post -> framework.map(its -> its.register().postName(post)));
  }

  private static Optional<String> first(Set<String> posts, Set<String> theirs) {
    return theirs.stream().filter(posts::contains).min(Comparator.naturalOrder());
  }

  /**
   * Returns the context for resolving a version's owners to people now: that version's bodies and
   * posts, but today's scrutineer posts.
   */
  public Owner.Seats seats(Framework version, Facts facts) {
    return version.seats(held, facts).scrutinisedBy(scrutinising());
  }

  public Set<String> postsOf(PersonId person) {
    return held.postsOf(person, day);
  }

  private Set<String> running() {
    return posts(Framework::running);
  }

  private Set<String> scrutinising() {
    return posts(Framework::scrutinising);
  }

  private Set<String> posts(Function<Framework, Set<String>> of) {
    return framework.map(of).orElse(Set.of());
  }
}
