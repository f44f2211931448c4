package org.candour.engine.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import org.candour.body.appointment.Holding;
import org.candour.engine.closure.ClosureJudge;
import org.candour.engine.closure.Closures;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.rule.Reason;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * The context in which an event about people is validated: the appointments before it, the
 * framework and the caller.
 *
 * @param before the journal before the whole proposal
 * @param grown the journal including the proposal's earlier entries
 * @param framework the version that the entry uses
 * @param current the version in force today, which determines the caller's permissions
 */
record PeopleContext(
    PeopleFile before,
    PeopleFile grown,
    Framework framework,
    Framework current,
    Proposal proposal) {

  Instant now() {
    return proposal.now();
  }

  LocalDate today() {
    return Civil.dayOf(now());
  }

  Roster roster() {
    return Roster.of(grown.journal(), Instant.MAX);
  }

  /** Returns the roster as it would be without one entry. */
  Roster without(long place) {
    return Roster.of(
        grown.journal().stream().filter(e -> e.place() != place).toList(), Instant.MAX);
  }

  boolean self(PersonId person) {
    return proposal.by().person().equals(person);
  }

  /** Returns the current authority, including the business unit and the scrutineer. */
  Authority authority() {
    return authority(roster());
  }

  private Authority authority(Roster roster) {
    return Authority.at(now(), grown.frameworks(), roster.appointments());
  }

  private Set<String> posts() {
    return authority().postsOf(proposal.by().person());
  }

  boolean runs() {
    return authority().runs(proposal.by().person());
  }

  /** Returns whether the caller is a scrutineer today. */
  boolean scrutinises() {
    return authority().scrutinises(proposal.by().person());
  }

  private boolean isRun() {
    return !authority(Roster.of(before.journal(), Instant.MAX)).runners().isEmpty();
  }

  /** Returns the refusal if the caller may not make or end appointments to this role. */
  Optional<Reason> mayAppoint(Holding holding) {
    if (before.founding()) {
      return mayFound();
    }
    Set<String> by = current.appointers(holding);
    boolean theirs = by.isEmpty() ? runs() : by.stream().anyMatch(posts()::contains);
    boolean reports = runs() && proposal.basis() == Basis.REPORT;
    return theirs || reports ? Optional.empty() : Optional.of(notTheirs(by));
  }

  private Reason notTheirs(Set<String> by) {
    if (by.isEmpty()) {
      return Reason.authority("Appointments here are made by the business unit.")
          .toMend("Ask the business unit to make it.");
    }
    String who = Sentence.or(by.stream().map(current.register()::postName).toList());
    return Reason.authority("This appointment is made by whoever holds the post of " + who + ".")
        .toMend(
            runs()
                ? "If they have made it, record it as a report with the date they made it."
                : "Ask them to make it, or ask the business unit to record that they have.");
  }

  /** The service's configuration may appoint only a partnership's first people. */
  private Optional<Reason> mayFound() {
    return isRun()
        ? Optional.of(
            Reason.authority("Somebody holds a post of the business unit here already.")
                .toMend("They appoint everybody else."))
        : Optional.empty();
  }

  /** Returns the validator for closure days. */
  ClosureJudge days() {
    return new ClosureJudge(
        proposal.by().person(),
        runs(),
        proposal.basis() == Basis.REPORT,
        today(),
        Closures.in(grown.journal()),
        grown.calendar());
  }

  /** Returns the refusal if the caller may not add or edit people. */
  Optional<Reason> mayName() {
    boolean appoints =
        current.posts().keySet().stream().anyMatch(post -> posts().contains(post) && gives(post));
    return before.founding()
        ? mayFound()
        : runs() || appoints
            ? Optional.empty()
            : Optional.of(
                Reason.authority("The people of a partnership are kept by its business unit.")
                    .toMend("Ask the business unit to record it."));
  }

  /** Returns whether the holder of this post may make any appointment. */
  private boolean gives(String post) {
    return current.appointing().contains(post);
  }
}
