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
 * Who runs a partnership and who scrutinises it at a moment. That goes by the version in force then
 * and by what people hold then, whatever day is said and whatever version a review began under.
 *
 * @param framework the version in force; without one nobody runs or scrutinises anything
 * @param held who holds what at that moment
 */
public record Authority(Optional<Framework> framework, Appointments held, LocalDate day) {

  /** At this moment, of all versions and of who holds what for all dates. */
  public static Authority at(Instant moment, History frameworks, Appointments appointments) {
    LocalDate day = Civil.dayOf(moment);
    return new Authority(frameworks.on(day), appointments.at(moment), day);
  }

  /** Whether this person holds a post of the business unit, which records for others. */
  public boolean runs(PersonId person) {
    return postsOf(person).stream().anyMatch(running()::contains);
  }

  /**
   * Whether an entry is the word of somebody who did not run the partnership then, said by
   * themself: an answer to a decision, a decision of their own, how they settled a disagreement.
   * Only they correct it.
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

  /** Whether whoever recorded an entry ran the partnership when they did. */
  public static boolean ranThen(Entry entry, History frameworks, Appointments appointments) {
    return at(entry.stamp().recorded(), frameworks, appointments).runs(entry.stamp().by().person());
  }

  /** Whether they speak for this agency. Whoever scrutinises speaks for none. */
  public boolean speaksFor(PersonId person, String agency) {
    return !scrutinises(person) && held.agenciesOf(person, day).contains(agency);
  }

  /** Whether this person holds a post that scrutinises. */
  public boolean scrutinises(PersonId person) {
    return postsOf(person).stream().anyMatch(scrutinising()::contains);
  }

  /** Everybody who runs it. */
  public Set<PersonId> runners() {
    return running().stream()
        .flatMap(post -> held.holdersOf(post, day).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether whoever holds this runs it. */
  public boolean runs(Holding holding) {
    return holding instanceof HoldsPost its && running().contains(its.post());
  }

  /** By which of their posts somebody sees to the whole partnership, by its name; empty: none. */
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
   * What the owners of a version need to know to say who acts for them now: its bodies and posts,
   * but who scrutinises today.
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
