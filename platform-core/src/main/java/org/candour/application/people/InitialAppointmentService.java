package org.candour.application.people;

import jakarta.inject.Inject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.Roster;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;

/**
 * Appoints a partnership's initial business unit from the service configuration. These people then
 * appoint everyone else.
 *
 * <p>The appointments are ordinary entries, made by the operator. The configuration has no effect
 * while the partnership has a business unit, and never reappoints a person who has held a role
 * there.
 */
@SingletonBean
public class InitialAppointmentService {

  private final Store store;
  private final CommandRunner runner;

  @Inject
  public InitialAppointmentService(Store store, ReferenceDataCache cache, InstantSource clock) {
    this.store = store;
    this.runner = new CommandRunner(store, cache, clock);
  }

  /** A person and their initial appointment. */
  public record First(String name, Optional<String> address, AppointmentCommand.Appoint holds) {
    /** Creates a person whose email address is not known. */
    public First(String name, AppointmentCommand.Appoint holds) {
      this(name, Optional.empty(), holds);
    }
  }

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
              throw RollbackException.notFound("appointment");
            }
            return appointed;
          });
    } catch (RollbackException rollback) {
      throw new IllegalStateException(
          partnership
              + ": the initial administrators cannot be appointed. "
              + reasons(rollback.outcome()),
          rollback);
    }
  }

  /**
   * Backfills the journal from appointment rows that predate it. Returns false if there was nothing
   * to write or it has already been done.
   */
  public boolean backfillJournal(PartnershipId partnership) {
    return store.inTransactionWithRetry(tx -> AppointmentBackfill.isNeeded(partnership, tx))
        && runner.found(
            partnership,
            (data, tx, now) ->
                new AppointmentBackfill(new PartnershipJournal(partnership, tx, data, now)).run());
  }

  private static String reasons(Outcome<?> outcome) {
    return outcome instanceof Outcome.Refused<?> refused
        ? refused.reasons().stream().map(Reason::message).collect(Collectors.joining(" "))
        : "";
  }

  private static boolean appoint(PartnershipJournal work, List<First> people) {
    PartnershipData.StoredJournal journal = work.journal();
    Roster roster = PeopleEngine.roster(journal.entries(), Instant.MAX);
    Authority authority = Authority.at(work.now(), work.data().history(), roster.appointments());
    Framework framework =
        authority
            .framework()
            .orElseThrow(
                () -> new IllegalStateException(work.partnership() + " has no framework in force"));
    List<First> strangers =
        people.stream().filter(first -> !roster.hasHeld(first.holds().person())).toList();
    if (strangers.isEmpty() || !authority.businessUnitMembers().isEmpty()) {
      return false;
    }
    List<JournalEvent> events = strangers.stream().flatMap(first -> events(work, first)).toList();
    AtInstant now = new AtInstant(work.now());
    work.append(
        journal,
        new Proposal(events, now, work.now(), Actor.SERVICE, EntryBasis.ACT, Optional.empty()),
        true,
        framework);
    return true;
  }

  private static Stream<JournalEvent> events(PartnershipJournal work, First first) {
    return Stream.of(
        PartnershipJournal.named(
            new PersonCommand.NamePerson(first.holds().person(), first.name(), first.address())),
        work.appointed(first.holds()));
  }
}
