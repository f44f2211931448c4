package org.candour.application.people;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.AccountRequestNotifier;
import org.candour.application.messaging.mail.InvitationLinkIssuer;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Recovery;
import org.candour.engine.people.Roster;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;

/**
 * Lets the service operator restore access to a partnership whose whole business unit is locked
 * out. It is reached only from the command line, by those who already have database access. Every
 * act is a journal entry, and the business unit is told by email.
 */
public record RecoveryService(Store store, ReferenceDataCache cache, InstantSource clock) {
  /** A member of the business unit. */
  public record Member(PersonId person, String name, Optional<String> address) {}

  /** The business unit, and the accounts that are waiting for its confirmation. */
  public record Status(List<Member> members, List<Waiting> waiting) {}

  /** An account's request, with the person whose link it used. */
  public record Waiting(AccountRequest request, String invitedName, String invitedAddress) {}

  /** Lists the members and the waiting accounts. */
  public Outcome<Status> status(PartnershipId partnership) {
    return run(
        partnership,
        journal -> {
          Roster roster = journal.roster();
          List<Member> members =
              authority(journal).businessUnitMembers().stream()
                  .map(
                      person ->
                          new Member(
                              person,
                              PersonNames.nameOf(journal.data().names(), person, ""),
                              roster.address(person)))
                  .sorted(Comparator.comparing(Member::name))
                  .toList();
          return new Status(
              members,
              roster.pendingAccounts().stream().map(request -> waiting(request, roster)).toList());
        });
  }

  private static Waiting waiting(AccountRequest request, Roster roster) {
    PersonId person = roster.movedBy(request.invited()).orElse(request.invited());
    return new Waiting(
        request,
        PartnershipJournal.nameOf(roster, person),
        roster.address(request.invited()).orElse("no address"));
  }

  /** Issues a link that moves a member of the business unit to a new account. */
  public Outcome<IssuedInvitationLink> move(
      PartnershipId partnership, PersonId member, String address) {
    return run(
        partnership,
        journal -> issue(journal, new InvitationCommand.ChangeAccount(member, address, true)));
  }

  /** Invites a successor to the post of the business unit's first remaining, or last, member. */
  public Outcome<IssuedInvitationLink> invite(
      PartnershipId partnership, String name, String address) {
    return run(
        partnership,
        journal -> {
          Appointment model = businessUnitAppointment(journal);
          return issue(
              journal,
              new InvitationCommand.InvitePerson(
                  name,
                  address,
                  Optional.empty(),
                  model.agency(),
                  model.holding(),
                  LondonTime.dayOf(journal.now()),
                  Optional.empty(),
                  Map.of(),
                  true));
        });
  }

  /** Confirms an account that used a recovery link without having the verified address. */
  public Outcome<Roster> confirm(PartnershipId partnership, long request) {
    return run(
        partnership, journal -> append(journal, new InvitationCommand.ConfirmAccount(request)));
  }

  private static Appointment businessUnitAppointment(PartnershipJournal journal) {
    Authority authority = authority(journal);
    List<Appointment> all =
        journal.roster().appointments().all().stream()
            .filter(appointment -> authority.isBusinessUnit(appointment.holding()))
            .toList();
    return all.stream()
        .filter(appointment -> appointment.isActiveAt(journal.now()))
        .findFirst()
        .or(() -> all.stream().reduce((earlier, later) -> later))
        .orElseThrow(
            RollbackException.refusal(
                Reason.integrity("partnership", "This partnership has never had a business unit.")
                    .withRemedy(
                        "Create a new link for its first administrator, in the list of partnerships.")));
  }

  private static IssuedInvitationLink issue(PartnershipJournal journal, PeopleCommand command) {
    Roster roster = append(journal, command);
    InvitedPerson invitee = PeopleService.latestInvitee(roster);
    MailEnqueuer mail =
        new MailEnqueuer(journal.partnership(), journal.tx(), journal.data(), journal.now());
    new AccountRequestNotifier(mail).recoveryStarted(invitee.sequence());
    String name =
        Optional.ofNullable(roster.names().get(invitee.person()))
            .map(PartnershipJournal::displayName)
            .orElse("");
    return new InvitationLinkIssuer(mail).issue(invitee, name);
  }

  private static Roster append(PartnershipJournal journal, PeopleCommand command) {
    if (journal.data().closed()) {
      throw RollbackException.refused(
          Reason.authority("This partnership is closed.").withRemedy("Reopen it first."));
    }
    Instant now = journal.now();
    Proposal proposal =
        new Proposal(
            journal.toEvents(command),
            new AtInstant(now),
            now,
            Recovery.ACTOR,
            EntryBasis.ACT,
            Optional.empty());
    PartnershipData.StoredJournal after =
        journal.append(
            journal.journal(),
            proposal,
            true,
            authority(journal)
                .framework()
                .orElseThrow(
                    RollbackException.refusal(
                        Reason.integrity("partnership", "No policy is in force yet."))));
    return PeopleEngine.roster(after.entries(), Instant.MAX);
  }

  private static Authority authority(PartnershipJournal journal) {
    return journal.data().authorityAt(journal.now());
  }

  private <T> Outcome<T> run(PartnershipId partnership, Function<PartnershipJournal, T> work) {
    if (SandboxId.isSandbox(partnership)
        || store.inTransactionWithRetry(tx -> tx.partnerships().find(partnership)).isEmpty()) {
      return new Outcome.NotFound<>("partnership");
    }
    try {
      return new Outcome.Done<>(
          new CommandRunner(store, cache, clock)
              .found(
                  partnership,
                  (data, tx, now) ->
                      work.apply(new PartnershipJournal(partnership, tx, data, now))));
    } catch (RollbackException rollback) {
      return rollback.outcome();
    }
  }
}
