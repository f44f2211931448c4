package org.candour.application.people;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.JoinCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.Secret;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.PersonLinkRow;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.application.messaging.mail.AccountRequestNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.AccountRequest.Status;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.validation.Proposal;

/**
 * Accepts an invitation link for the signed-in account, which then holds the invited roles.
 *
 * <p>An account that is not verified for the invited address only records a request, which the
 * business unit confirms or declines.
 */
public record InvitationAcceptance(CommandRunner runner) {
  /** The capacity recorded for a person accepting an invitation. */
  private static final String INVITED = "Invited";

  /** The status of an invitation link. */
  public enum LinkStatus {
    /** Valid and unused. */
    OPEN,
    /** The invitation was accepted, with this link or a newer one. */
    USED,
    /** Expired. */
    ENDED,
    /** Superseded by a newer link. */
    REPLACED,
    /** The invitation was withdrawn. */
    WITHDRAWN,
    /** The signed-in account has used it and is waiting for the business unit. */
    WAITING,
    /** The business unit declined the signed-in account. */
    DECLINED,
    /** The signed-in account is the one that the link replaces. */
    CURRENT_ACCOUNT
  }

  /**
   * The invitation behind a link.
   *
   * @param partnership the name of the partnership
   * @param name the name of the invited person
   * @param account the current account of the person who accepted it
   * @param needsConfirmation whether the signed-in account would have to wait for the business unit
   * @param changesAccount whether it moves an existing person to a new account
   */
  public record Found(
      PersonId invited,
      LinkStatus status,
      String partnership,
      String name,
      Optional<PersonId> account,
      boolean needsConfirmation,
      boolean changesAccount) {}

  /** Looks up a link. Empty if it does not exist or the partnership is closed. */
  public Optional<Found> find(PartnershipId partnership, Secret secret) {
    return runner.found(
        partnership,
        (data, tx, now) -> found(secret, new PartnershipJournal(partnership, tx, data, now)));
  }

  /** Looks up a link for a signed-in account, which may be waiting or have been declined. */
  public Optional<Found> find(TenantUser user, AccountProfile profile, Secret secret) {
    PartnershipId partnership = user.partnership();
    return runner.found(
        partnership,
        (data, tx, now) ->
            found(secret, new PartnershipJournal(partnership, tx, data, now), user, profile));
  }

  /** Returns the address that an open link was sent to. */
  public Optional<String> invitedAddress(PartnershipId partnership, Secret secret) {
    return runner.found(
        partnership,
        (data, tx, now) -> {
          PartnershipJournal journal = new PartnershipJournal(partnership, tx, data, now);
          return found(secret, journal)
              .filter(link -> link.status() == LinkStatus.OPEN)
              .flatMap(link -> journal.roster().address(link.invited()));
        });
  }

  private static Optional<Found> found(Secret secret, PartnershipJournal journal) {
    return link(secret, journal).map(link -> found(link, journal, journal.roster()));
  }

  private static Optional<Found> found(
      Secret secret, PartnershipJournal journal, TenantUser user, AccountProfile profile) {
    return link(secret, journal)
        .map(
            link -> {
              Roster roster = journal.roster();
              return forAccount(found(link, journal, roster), roster, user.person(), profile);
            });
  }

  private static Optional<PersonLinkRow> link(Secret secret, PartnershipJournal journal) {
    return journal
        .tx()
        .repository(ProvisioningRepository.class)
        .link(journal.partnership(), secret.hash())
        .filter(link -> !journal.data().closed());
  }

  private static Found found(PersonLinkRow link, PartnershipJournal journal, Roster roster) {
    InvitedPerson invitedPerson = roster.invitation(link.person()).orElseThrow();
    return new Found(
        invitedPerson.person(),
        status(link, invitedPerson, journal.now()),
        journal.data().history().on(LondonTime.dayOf(journal.now())).map(f -> f.name()).orElse(""),
        Optional.ofNullable(roster.names().get(invitedPerson.person()))
            .map(PartnershipJournal::displayName)
            .orElse(""),
        invitedPerson.account().map(roster.accounts()::accountOf),
        false,
        invitedPerson.moves().isPresent());
  }

  /**
   * A waiting account whose address has since been verified need not wait any longer, and a
   * declined account may try again with a newer link.
   */
  private static Found forAccount(
      Found link, Roster roster, PersonId account, AccountProfile profile) {
    boolean matches = profile.matches(roster.address(link.invited()));
    boolean open = link.status() == LinkStatus.OPEN;
    boolean accepted = link.account().equals(Optional.of(account));
    Optional<Status> request =
        roster
            .accountRequest(link.invited(), claimant(link, roster, account))
            .map(AccountRequest::status);
    LinkStatus status = link.status();
    Optional<PersonId> replaced = roster.movedBy(link.invited()).map(roster.accounts()::accountOf);
    if (open && replaced.equals(Optional.of(account))) {
      status = LinkStatus.CURRENT_ACCOUNT;
    } else if (request.equals(Optional.of(Status.PENDING)) && !(open && matches)) {
      status = LinkStatus.WAITING;
    } else if (request.equals(Optional.of(Status.DECLINED)) && !open && !accepted) {
      status = LinkStatus.DECLINED;
    }
    return new Found(
        link.invited(),
        status,
        link.partnership(),
        link.name(),
        link.account(),
        !matches,
        link.changesAccount());
  }

  /** An account that a person has moved to accepts further invitations as that person. */
  private static PersonId claimant(Found link, Roster roster, PersonId account) {
    return link.changesAccount() ? account : roster.accounts().personOf(account);
  }

  private static LinkStatus status(PersonLinkRow link, InvitedPerson invitedPerson, Instant now) {
    if (!invitedPerson.isPending()) {
      return invitedPerson.account().isPresent() ? LinkStatus.USED : LinkStatus.WITHDRAWN;
    }
    if (link.sequence() != invitedPerson.sequence()) {
      return LinkStatus.REPLACED;
    }
    return now.isBefore(invitedPerson.extendedTo(link.until()).until())
        ? LinkStatus.OPEN
        : LinkStatus.ENDED;
  }

  /**
   * Accepts an invitation, or asks the business unit to confirm the account: the result is then
   * {@link LinkStatus#WAITING}. Refusals are recorded, and the business unit is told if the link
   * had been used before.
   */
  public Outcome<Found> acceptInvitation(TenantUser user, AccountProfile profile, Secret secret) {
    Optional<Found> found = find(user, profile, secret);
    if (found.isEmpty()) {
      return new Outcome.NotFound<>("link");
    }
    Outcome<Found> outcome =
        runner.runForNewUser(
            user,
            new JoinCommand.AcceptInvitation(found.get().invited()),
            (data, tx, now) ->
                use(
                    secret,
                    new PartnershipJournal(user.partnership(), tx, data, now),
                    user,
                    profile));
    if (found.get().status() == LinkStatus.USED) {
      runner.found(
          user.partnership(), (data, tx, now) -> recordReuse(user.partnership(), secret, tx, now));
    }
    return outcome;
  }

  private static boolean recordReuse(
      PartnershipId partnership, Secret secret, Store.Tx tx, Instant now) {
    tx.repository(ProvisioningRepository.class).recordReuseAttempt(partnership, secret.hash(), now);
    return true;
  }

  /** Reads the link again, so that the address is compared in the transaction that writes. */
  private static Found use(
      Secret secret, PartnershipJournal journal, TenantUser user, AccountProfile profile) {
    Found link =
        found(secret, journal, user, profile).orElseThrow(() -> RollbackException.notFound("link"));
    if (link.status() == LinkStatus.REPLACED || link.status() == LinkStatus.DECLINED) {
      throw RollbackException.refused(
          Reason.integrity("link", "This link has been replaced by a newer one."));
    }
    if (link.status() == LinkStatus.ENDED) {
      throw RollbackException.refused(Reason.integrity("invited", "This invitation has expired."));
    }
    if (link.status() == LinkStatus.WAITING) {
      return link;
    }
    PersonId account = claimant(link, journal.roster(), user.person());
    if (!link.needsConfirmation()) {
      append(journal, journal.acceptance(link.invited(), account), account);
      return link;
    }
    PartnershipData.StoredJournal after =
        append(journal, profile.request(link.invited(), account), account);
    Roster roster = PeopleEngine.roster(after.entries(), Instant.MAX);
    new AccountRequestNotifier(
            new MailEnqueuer(journal.partnership(), journal.tx(), journal.data(), journal.now()))
        .requested(roster.accountRequest(link.invited(), account).orElseThrow());
    return forAccount(link, roster, user.person(), profile);
  }

  private static PartnershipData.StoredJournal append(
      PartnershipJournal partnershipJournal, JournalEvent event, PersonId person) {
    PartnershipData.StoredJournal journal = partnershipJournal.journal();
    return partnershipJournal.append(
        journal,
        new Proposal(
            List.of(event),
            new AtInstant(partnershipJournal.now()),
            partnershipJournal.now(),
            new Actor(person, INVITED),
            EntryBasis.ACT,
            Optional.empty()),
        false,
        partnershipJournal
            .data()
            .history()
            .on(LondonTime.dayOf(partnershipJournal.now()))
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        partnershipJournal.partnership() + " has no framework in force")));
  }
}
