package org.candour.application.people;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.ErasureCommand;
import org.candour.application.command.InvitationCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.PeopleCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.crypto.IssuedInvitationLink;
import org.candour.application.journal.PersonalValueEraser;
import org.candour.application.mail.AccountRequestNotifier;
import org.candour.application.mail.InvitationLinkIssuer;
import org.candour.application.mail.MailEnqueuer;
import org.candour.application.request.CommandContext;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.RollbackException;
import org.candour.application.store.admin.SandboxId;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;

/** Commands and queries on a partnership's people and appointments. */
public record PeopleService(CommandRunner runner, QueryRunner queries) {
  private static final Reason SANDBOX_INVITATION_REFUSED =
      Reason.integrity(
              "person", "You cannot invite people to the practice area. Its users are fictional.")
          .withRemedy("Invite them to the live partnership.");

  /**
   * Returns the people and their appointments, with the seats on the given day or today. Empty if
   * the user has no role in the partnership.
   */
  public Optional<PeopleView> view(TenantUser who, Optional<LocalDate> day) {
    return queries.read(who, request -> new PeopleViewBuilder(request).on(day));
  }

  /** How many accounts are waiting for this user's decision; 0 outside the business unit. */
  public int accountsToConfirm(TenantUser who) {
    return queries
        .read(
            who,
            request ->
                request.caller().runs()
                    ? PartnershipJournal.of(request).roster().pendingAccounts().size()
                    : 0)
        .orElse(0);
  }

  /** Executes a command on the partnership's people. */
  public Outcome<PeopleView> execute(TenantUser who, PeopleCommand command, CommandOptions terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          PartnershipJournal own = PartnershipJournal.of(change.request());
          PeopleViewBuilder views = new PeopleViewBuilder(change.request());
          PartnershipData.Journal journal = own.journal();
          LocalDate today = LondonTime.dayOf(change.now());
          if (change.isStale(command, journal.head())) {
            throw new RollbackException(new Outcome.Changed<>(views.of(journal, today)));
          }
          PartnershipData.Journal after = apply(own, change, journal, command);
          change.data().invalidateNames();
          PeopleView view = views.of(after, today);
          if (command instanceof InvitationCommand.ConfirmAccount confirm) {
            notifyConfirmed(change, view.roster(), confirm.request());
          }
          return new CommandRunner.Written<>(
              deliverInvitation(change, view, command).map(view::withLink).orElse(view), "people");
        },
        where ->
            view(who, Optional.empty())
                .<Outcome<PeopleView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  private static PartnershipData.Journal apply(
      PartnershipJournal own,
      CommandContext change,
      PartnershipData.Journal journal,
      PeopleCommand command) {
    if (command instanceof ErasureCommand.Erase erase) {
      ValuesErased what = PersonalValueEraser.toEvent(erase, journal.entries());
      return own.erase(journal, change.proposal(List.of(what)), change.caller().framework());
    }
    return own.append(
        journal, change.proposal(own.toEvents(command)), false, change.caller().framework());
  }

  private static void notifyConfirmed(CommandContext change, Roster roster, long place) {
    roster
        .accountRequest(place)
        .filter(request -> roster.address(request.account()).isPresent())
        .ifPresent(new AccountRequestNotifier(MailEnqueuer.of(change.request()))::confirmed);
  }

  /** Emails the link to a new invitee, or returns it for the inviter to pass on. */
  private static Optional<IssuedInvitationLink> deliverInvitation(
      CommandContext change, PeopleView view, PeopleCommand command) {
    boolean handsOver =
        (command instanceof InvitationCommand.InvitePerson first && first.handOver())
            || (command instanceof InvitationCommand.InviteAgain again && again.handOver())
            || (command instanceof InvitationCommand.DeclineAccount decline && decline.handOver());
    if (!(command instanceof InvitationCommand.InvitePerson
        || command instanceof InvitationCommand.InviteAgain
        || command instanceof InvitationCommand.DeclineAccount)) {
      return Optional.empty();
    }
    InvitedPerson invitee = latestInvitee(view.roster());
    return deliver(
        change, invitee, view.names().getOrDefault(invitee.person().value(), ""), handsOver);
  }

  static InvitedPerson latestInvitee(Roster roster) {
    return roster.invited().values().stream()
        .max(Comparator.comparing(InvitedPerson::place))
        .orElseThrow();
  }

  static Optional<IssuedInvitationLink> deliver(
      CommandContext change, InvitedPerson invitee, String name, boolean handsOver) {
    if (SandboxId.isSandbox(change.partnership())) {
      throw new RollbackException(new Outcome.Refused<>(List.of(SANDBOX_INVITATION_REFUSED)));
    }
    InvitationLinkIssuer links = new InvitationLinkIssuer(MailEnqueuer.of(change.request()));
    if (handsOver) {
      return Optional.of(links.issue(invitee, name));
    }
    links.send(invitee);
    return Optional.empty();
  }
}
