package org.candour.application.people;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.journal.PersonalValueEraser;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.messaging.mail.AccountRequestNotifier;
import org.candour.application.messaging.mail.InvitationLinkIssuer;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.MailService;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.people.WorkEmailAddress;

/** Commands and queries on a partnership's people and appointments. */
public record PeopleService(CommandRunner runner, QueryRunner queries) {
  private static final Reason SANDBOX_INVITATION_REFUSED =
      Reason.integrity(
              "person", "You cannot invite people to the practice area. Its users are fictional.")
          .withRemedy("Invite them to the live partnership.");
  private static final Reason SANDBOX_SESSIONS_REFUSED =
      Reason.integrity(
          "person", "You cannot end sessions from the practice area. Its users are fictional.");

  /**
   * Returns the people and their appointments, with the seats on the given day or today. Empty if
   * the user has no role in the partnership.
   */
  public Optional<PeopleView> view(TenantUser user, Optional<LocalDate> day) {
    return queries.read(user, request -> new PeopleViewBuilder(request).on(day));
  }

  /** How many accounts are waiting for this user's decision; 0 outside the business unit. */
  public static int accountsToConfirm(RequestContext request) {
    return request.caller().canManageAccounts() && request.data().hasAccountRequests()
        ? PartnershipJournal.of(request).roster().pendingAccounts().size()
        : 0;
  }

  /**
   * Starts an import of people. Empty unless the user may invite people.
   *
   * @param handOver whether invitation links are returned to pass on, instead of being emailed
   */
  public Optional<TableImport> importer(TenantUser user, boolean handOver) {
    return queries
        .find(user, request -> PeopleTarget.of(request, handOver))
        .map(target -> new PeopleImport(runner, queries, user, target));
  }

  /** Executes a command on the partnership's people. */
  public Outcome<PeopleView> execute(
      TenantUser user, PeopleCommand command, CommandOptions options) {
    Outcome<PeopleView> outcome =
        runner.onPartnership(
            user,
            "people",
            command,
            options,
            context -> write(context, command),
            () -> view(user, Optional.empty()));
    if (outcome instanceof Outcome.Done && mayAffectMeetingInvitations(command)) {
      new MailService(runner, queries).updateInvitations(user.partnership());
    }
    return outcome;
  }

  /**
   * Meeting invitations follow appointments and email addresses. A person invited to the
   * partnership has neither until they accept.
   */
  private static boolean mayAffectMeetingInvitations(PeopleCommand command) {
    if (command instanceof PersonCommand.NamePerson named) {
      return named.address().isPresent();
    }
    if (command instanceof InvitationCommand) {
      return command instanceof InvitationCommand.ConfirmAccount;
    }
    return !(command instanceof PersonCommand);
  }

  private static PeopleView write(CommandContext context, PeopleCommand command) {
    if (command instanceof PersonCommand.EndSessions
        && SandboxId.isSandbox(context.partnership())) {
      throw RollbackException.refused(SANDBOX_SESSIONS_REFUSED);
    }
    PartnershipJournal partnershipJournal = PartnershipJournal.of(context.request());
    PeopleViewBuilder views = new PeopleViewBuilder(context.request());
    PartnershipData.StoredJournal journal = partnershipJournal.journal();
    LocalDate today = context.today();
    if (context.isStale(command, journal.head())) {
      throw new RollbackException(new Outcome.Changed<>(views.of(journal, today)));
    }
    PartnershipData.StoredJournal after = apply(partnershipJournal, context, journal, command);
    context.data().invalidateNames();
    PeopleView view = views.of(after, today);
    if (command instanceof InvitationCommand.ConfirmAccount confirm) {
      notifyConfirmed(context, view.roster(), confirm.request());
    }
    if (command instanceof InvitationCommand.ChangeAccount change) {
      notifyChangeStarted(context, view.roster(), change.person());
    }
    return deliverInvitation(context, view, command).map(view::withLink).orElse(view);
  }

  private static PartnershipData.StoredJournal apply(
      PartnershipJournal partnershipJournal,
      CommandContext context,
      PartnershipData.StoredJournal journal,
      PeopleCommand command) {
    if (command instanceof ErasureCommand.Erase erase) {
      ValuesErased event = PersonalValueEraser.toEvent(erase, journal.entries());
      return partnershipJournal.erase(
          journal, context.proposal(List.of(event)), context.caller().framework());
    }
    return PartnershipJournal.append(context, journal, partnershipJournal.toEvents(command));
  }

  private static void notifyConfirmed(CommandContext context, Roster roster, long sequence) {
    roster
        .accountRequest(sequence)
        .map(request -> roster.resolve(request.invited()))
        .filter(person -> roster.address(person).isPresent())
        .ifPresent(
            person ->
                new AccountRequestNotifier(MailEnqueuer.of(context.request()))
                    .confirmed(person, sequence));
  }

  /** Warns the person at their current address, unless the link itself goes there. */
  private static void notifyChangeStarted(CommandContext context, Roster roster, PersonId person) {
    InvitedPerson change = roster.accountChange(person).orElseThrow();
    String newAddress = roster.address(change.person()).orElseThrow();
    if (roster.address(person).filter(old -> !WorkEmailAddress.same(old, newAddress)).isPresent()) {
      new AccountRequestNotifier(MailEnqueuer.of(context.request()))
          .changeStarted(person, change.sequence());
    }
  }

  /** Emails the link to a new invitee, or returns it for the inviter to pass on. */
  private static Optional<IssuedInvitationLink> deliverInvitation(
      CommandContext context, PeopleView view, PeopleCommand command) {
    boolean handsOver =
        (command instanceof InvitationCommand.InvitePerson first && first.handOver())
            || (command instanceof InvitationCommand.ResendInvitation again && again.handOver())
            || (command instanceof InvitationCommand.ChangeAccount change && change.handOver())
            || (command instanceof InvitationCommand.DeclineAccount decline && decline.handOver());
    if (!(command instanceof InvitationCommand.InvitePerson
        || command instanceof InvitationCommand.ResendInvitation
        || command instanceof InvitationCommand.ChangeAccount
        || command instanceof InvitationCommand.DeclineAccount)) {
      return Optional.empty();
    }
    InvitedPerson invitee = latestInvitee(view.roster());
    return deliver(
        context, invitee, PersonNames.nameOf(view.names(), invitee.person(), ""), handsOver);
  }

  static InvitedPerson latestInvitee(Roster roster) {
    return roster.invited().values().stream()
        .max(Comparator.comparing(InvitedPerson::sequence))
        .orElseThrow();
  }

  static Optional<IssuedInvitationLink> deliver(
      CommandContext context, InvitedPerson invitee, String name, boolean handsOver) {
    if (SandboxId.isSandbox(context.partnership())) {
      throw RollbackException.refused(SANDBOX_INVITATION_REFUSED);
    }
    InvitationLinkIssuer links = new InvitationLinkIssuer(MailEnqueuer.of(context.request()));
    if (handsOver) {
      return Optional.of(links.issue(invitee, name));
    }
    links.send(invitee);
    return Optional.empty();
  }

  /** Returns whether an import left a row out only because its person already has its roles. */
  public static boolean isUnchanged(ImportPreview.RowMessage row) {
    return row.message().contains(PeopleRowParser.UNCHANGED);
  }
}
