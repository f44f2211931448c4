package org.candour.engine.validation;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementSettled;
import org.candour.domain.journal.DecisionEvent.EndorsementGiven;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.RecurringDuty;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Who is in a partnership's business unit and who scrutinises it at an instant. This depends on the
 * version and appointments in force at that instant, not on an event's date or a review's version.
 *
 * @param framework the version in force; without one there is no business unit or scrutineer
 * @param appointments the appointments at that instant
 */
public record Authority(Optional<Framework> framework, Appointments appointments, LocalDate day) {

  /** Selects the version and appointments in force at an instant. */
  public static Authority at(
      Instant moment, FrameworkHistory frameworks, Appointments appointments) {
    LocalDate day = LondonTime.dayOf(moment);
    return new Authority(frameworks.on(day), appointments.at(moment), day);
  }

  /** Returns whether the person is in the business unit, which records on behalf of others. */
  public boolean isBusinessUnit(PersonId person) {
    return !Collections.disjoint(postsOf(person), businessUnitPosts());
  }

  /**
   * Returns whether an entry is a personal statement by an author outside the business unit, such
   * as an endorsement, an individual decision or a settlement. Only its author may correct it.
   */
  public static boolean isPersonalStatement(
      JournalEntry entry, FrameworkHistory frameworks, Appointments appointments) {
    JournalEvent event = entry.event();
    boolean word =
        event instanceof EndorsementGiven
            || event instanceof MemberAgreed
            || event instanceof MeetingRecordAnswered
            || (((event instanceof DecisionMade made && made.agreedBy().isEmpty())
                    || event instanceof DisagreementSettled)
                && event.basedOnSitting().isEmpty());
    return word && !recordedByBusinessUnit(entry, frameworks, appointments);
  }

  /** Returns whether an entry's author was in the business unit when they recorded it. */
  public static boolean recordedByBusinessUnit(
      JournalEntry entry, FrameworkHistory frameworks, Appointments appointments) {
    return at(entry.metadata().recorded(), frameworks, appointments)
        .isBusinessUnit(entry.metadata().by().person());
  }

  /** Returns whether the person represents this agency. A scrutineer represents none. */
  public boolean represents(PersonId person, String agency) {
    return !isScrutineer(person) && appointments.agenciesOf(person, day).contains(agency);
  }

  /** Whether the person chairs the partnership independently of the agency that hosts them. */
  public boolean isIndependentChair(PersonId person) {
    return framework.stream()
        .flatMap(version -> version.posts().values().stream())
        .anyMatch(post -> post.independentChair() && postsOf(person).contains(post.id()));
  }

  /** Returns whether the person is a scrutineer. */
  public boolean isScrutineer(PersonId person) {
    return !Collections.disjoint(postsOf(person), scrutineerPosts());
  }

  /**
   * Returns whether the person is a scrutineer, or holds a post that audits decisions, as an
   * independent chair may. Such a post gives no further access to cases.
   */
  public boolean scrutinises(PersonId person) {
    return isScrutineer(person)
        || framework.stream()
            .flatMap(version -> version.matterTypes().stream())
            .anyMatch(type -> audits(person, type));
  }

  /** Returns whether the person holds the post that carries out this type of audit. */
  public boolean audits(PersonId person, ReviewType type) {
    return ScrutinyRules.reportStep(type)
        .filter(
            step ->
                step.owner() instanceof Owner.HolderOf holder
                    && postsOf(person).contains(holder.post()))
        .isPresent();
  }

  /** Whether a duty is independent scrutiny, which those scrutinised may not record as done. */
  public boolean isScrutiny(RecurringDuty duty) {
    return duty.owner() instanceof Owner.HolderOf holder
        && (scrutineerPosts().contains(holder.post())
            || framework
                .flatMap(version -> duty.opens().flatMap(version::pathway))
                .flatMap(ScrutinyRules::reportStep)
                .isPresent());
  }

  /** Returns everyone in the business unit. */
  public Set<PersonId> businessUnitMembers() {
    return businessUnitPosts().stream()
        .flatMap(post -> appointments.holdersOf(post, day).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns everyone who has an appointment, each once. */
  public Stream<PersonId> people() {
    return appointments.on(day).map(Appointment::person).distinct();
  }

  /** Returns whether this role is a business unit post. */
  public boolean isBusinessUnit(Holding holding) {
    return holding instanceof HoldsPost holdsPost && businessUnitPosts().contains(holdsPost.post());
  }

  /**
   * Returns the name of the person's partnership-wide post (business unit or scrutineer), if any.
   */
  public Optional<String> partnershipWidePost(PersonId person) {
    Set<String> personPosts = postsOf(person);
    return first(businessUnitPosts(), personPosts)
        .or(() -> first(scrutineerPosts(), personPosts))
        .flatMap(post -> framework.map(framework -> framework.register().postName(post)));
  }

  private static Optional<String> first(Set<String> posts, Set<String> personPosts) {
    return personPosts.stream().filter(posts::contains).min(Comparator.naturalOrder());
  }

  /**
   * Returns the context for resolving a version's owners to people now: that version's bodies and
   * posts, but today's scrutineer posts.
   */
  public Owner.ResolutionContext seats(Framework version, Facts facts) {
    return version.seats(appointments, facts).scrutinisedBy(scrutineerPosts());
  }

  public Set<String> postsOf(PersonId person) {
    return appointments.postsOf(person, day);
  }

  private Set<String> businessUnitPosts() {
    return posts(Framework::businessUnitPosts);
  }

  private Set<String> scrutineerPosts() {
    return posts(Framework::scrutinyPosts);
  }

  private Set<String> posts(Function<Framework, Set<String>> of) {
    return framework.map(of).orElse(Set.of());
  }
}
