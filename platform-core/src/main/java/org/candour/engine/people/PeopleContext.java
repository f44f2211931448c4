package org.candour.engine.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.calendar.ClosureValidator;
import org.candour.engine.calendar.Closures;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.Proposal;

/**
 * The context in which an event about people is validated: the appointments before it, the
 * framework and the caller.
 *
 * @param before the journal before the whole proposal
 * @param people the journal including the proposal's earlier entries
 * @param framework the version that the entry uses
 * @param current the version in force today, which determines the caller's permissions
 */
record PeopleContext(
    PeopleFile before,
    PeopleFile people,
    Framework framework,
    Framework current,
    Proposal proposal,
    Roster roster) {
  /** Reads the roster once, because each event's checks ask for it several times. */
  PeopleContext(
      PeopleFile before,
      PeopleFile people,
      Framework framework,
      Framework current,
      Proposal proposal) {
    this(before, people, framework, current, proposal, Roster.of(people.journal(), Instant.MAX));
  }

  Instant now() {
    return proposal.now();
  }

  LocalDate today() {
    return LondonTime.dayOf(now());
  }

  /** Returns the roster as it would be without one entry. */
  Roster without(long sequence) {
    return Roster.of(
        Journal.of(people.journal().stream().filter(e -> e.sequence() != sequence).toList()),
        Instant.MAX);
  }

  boolean isCaller(PersonId person) {
    return proposal.by().person().equals(person);
  }

  /** Returns the current authority, including the business unit and the scrutineer. */
  Authority authority() {
    return authority(roster());
  }

  private Authority authority(Roster roster) {
    return Authority.at(now(), people.frameworks(), roster.appointments());
  }

  private Set<String> posts() {
    return authority().postsOf(proposal.by().person());
  }

  boolean isBusinessUnit() {
    return authority().isBusinessUnit(proposal.by().person());
  }

  /** Returns whether the caller is a scrutineer today. */
  boolean isScrutineer() {
    return authority().isScrutineer(proposal.by().person());
  }

  private boolean hasBusinessUnit() {
    return !authority(Roster.of(before.journal(), Instant.MAX)).businessUnitMembers().isEmpty();
  }

  /** Returns the refusal if the caller may not make or end appointments to this role. */
  Optional<Reason> checkMayAppoint(Holding holding) {
    if (before.founding()) {
      return checkMayBootstrap();
    }
    if (commissionsReviewer()) {
      return Optional.empty();
    }
    Set<String> by = current.appointers(holding);
    boolean permitted = by.isEmpty() ? isBusinessUnit() : by.stream().anyMatch(posts()::contains);
    boolean reports = isBusinessUnit() && proposal.basis() == EntryBasis.REPORT;
    return permitted || reports ? Optional.empty() : Optional.of(notAnAppointer(by));
  }

  private Reason notAnAppointer(Set<String> by) {
    if (by.isEmpty()) {
      return Reason.authority("Only the business unit can make this appointment.")
          .withRemedy("Ask the business unit to make it.");
    }
    String appointers = Sentence.or(by.stream().map(current.register()::postName).toList());
    return Reason.authority("This appointment can only be made by the " + appointers + ".")
        .withRemedy(
            isBusinessUnit()
                ? "If they have already made it, record it as a past event with that date."
                : "Ask them to make it, or ask the business unit to record that they have.");
  }

  /** The service's configuration may appoint only a partnership's first people. */
  private Optional<Reason> checkMayBootstrap() {
    return hasBusinessUnit() && !isRecovery()
        ? Optional.of(
            Reason.authority("This partnership already has a business unit.")
                .withRemedy("Ask the business unit to add other people."))
        : Optional.empty();
  }

  /** Returns whether the service operator is restoring the business unit's access. */
  boolean isRecovery() {
    return before.founding() && proposal.by().equals(Recovery.ACTOR);
  }

  /** Returns the validator for closure days. */
  ClosureValidator closureValidator() {
    return new ClosureValidator(
        proposal.by().person(),
        isBusinessUnit(),
        proposal.basis() == EntryBasis.REPORT,
        today(),
        Closures.in(people.journal()),
        people.calendar());
  }

  /** Returns the refusal if the caller may not add or edit people. */
  Optional<Reason> checkMayManagePeople() {
    if (before.founding()) {
      return checkMayBootstrap();
    }
    if (isBusinessUnit() || holdsAppointingPost() || commissionsReviewer()) {
      return Optional.empty();
    }
    return Optional.of(
        Reason.authority("Only the business unit can manage people.")
            .withRemedy("Ask the business unit to record it."));
  }

  /** Returns whether the caller holds a post that may make any appointment. */
  private boolean holdsAppointingPost() {
    return posts().stream()
        .filter(current.posts()::containsKey)
        .anyMatch(current.appointingPosts()::contains);
  }

  /**
   * Whether the proposal appoints a reviewer to one review. No command on people can do that: it
   * accompanies an entry in the case, where the caller's authority is checked.
   */
  private boolean commissionsReviewer() {
    return proposal.events().stream()
        .anyMatch(
            event ->
                event instanceof AppointmentEvent.Appointed appointed
                    && appointed.holding() instanceof HoldsReviewRole);
  }
}
