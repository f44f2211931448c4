package org.candour.casework.people;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.Actor;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Store;
import org.candour.engine.Engine;
import org.candour.engine.people.Roster;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Happening;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.At;

/**
 * Appoints a partnership's initial business unit from the service configuration. These people then
 * appoint everyone else.
 *
 * <p>The appointments are ordinary entries, made by the operator. The configuration has no effect
 * while the partnership has a business unit, and never reappoints a person who has held a role
 * there.
 */
@ApplicationScoped
public class FirstPeople {
  /**
   * The actor recorded for the initial appointments. No user can sign in with an id that contains
   * spaces.
   */
  public static final Actor OPERATOR =
      new Actor(new PersonId("operator of the service"), "Operator of the service");

  private final CommandRunner runner;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected FirstPeople() {
    this.runner = null;
  }

  @Inject
  public FirstPeople(Store store, Policies policies, InstantSource clock) {
    this.runner = new CommandRunner(store, policies, clock);
  }

  /** A person and their initial appointment. */
  public record First(String name, Command.Appoint holds) {}

  /**
   * Appoints the people atomically. Returns false if the partnership has a business unit or all of
   * them have held a role there before.
   *
   * @throws IllegalStateException with every reason, if the framework excludes one of them
   */
  public boolean appoint(PartnershipId partnership, List<First> people) {
    return appoint(partnership, people, tx -> true);
  }

  /**
   * Appoints the people and runs an additional action in the same transaction. If the action
   * returns false, no one is appointed.
   */
  public boolean appoint(
      PartnershipId partnership, List<First> people, Predicate<Store.Tx> together) {
    try {
      return runner.found(
          partnership,
          (data, tx, now) -> {
            boolean appointed = appoint(new PartnershipJournal(partnership, tx, data, now), people);
            if (appointed && !together.test(tx)) {
              throw new Undone(new Outcome.NotFound<>("appointment"));
            }
            return appointed;
          });
    } catch (Undone undone) {
      throw new IllegalStateException(
          partnership + ": the first people cannot be appointed. " + why(undone.as()), undone);
    }
  }

  /**
   * Backfills the journal from appointment rows that predate it. Returns false if there was nothing
   * to write or it has already been done.
   */
  public boolean adopt(PartnershipId partnership) {
    return runner.found(
        partnership,
        (data, tx, now) -> new Adoption(new PartnershipJournal(partnership, tx, data, now)).take());
  }

  private static String why(Outcome<?> outcome) {
    return outcome instanceof Outcome.Refused<?> refused
        ? refused.reasons().stream().map(Reason::says).collect(Collectors.joining(" "))
        : "";
  }

  private static boolean appoint(PartnershipJournal work, List<First> people) {
    PartnershipData.Journal journal = work.journal();
    Roster roster = Engine.roster(journal.entries(), Instant.MAX);
    Authority authority = Authority.at(work.now(), work.data().history(), roster.appointments());
    Framework framework =
        authority
            .framework()
            .orElseThrow(() -> new IllegalStateException(work.p() + " has no framework in force"));
    List<First> strangers =
        people.stream().filter(one -> !roster.hasHeld(one.holds().person())).toList();
    if (strangers.isEmpty() || !authority.runners().isEmpty()) {
      return false;
    }
    List<Happening> what = strangers.stream().flatMap(one -> what(work, one)).toList();
    At now = new At(work.now());
    work.append(
        journal,
        new Proposal(what, now, work.now(), OPERATOR, Basis.ACT, Optional.empty()),
        true,
        framework);
    return true;
  }

  private static Stream<Happening> what(PartnershipJournal work, First one) {
    return Stream.of(
        work.named(new Command.NamePerson(one.holds().person(), one.name())),
        work.appointed(one.holds()));
  }
}
