package org.candour.casework.people;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.journal.ErasedValues;
import org.candour.casework.mail.AccountRequestNotifier;
import org.candour.casework.mail.PersonLinks;
import org.candour.casework.mail.Telling;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Undone;
import org.candour.casework.secret.MadeLink;
import org.candour.casework.store.opening.SandboxId;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.journal.Happening.ValuesErased;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/** Commands and queries on a partnership's people and appointments. */
public record PeopleService(CommandRunner runner, QueryRunner queries) {
  private static final Reason NOBODY_REAL =
      Reason.integrity("person", "Nobody is invited into a sandbox: its people are invented.")
          .toMend("Invite them to the partnership itself.");

  /**
   * Returns the people and their appointments, with the seats on the given day or today. Empty if
   * the user has no role in the partnership.
   */
  public Optional<PeopleView> view(Who who, Optional<LocalDate> day) {
    return queries.read(who, request -> new PeopleViews(request).on(day));
  }

  /** How many accounts are waiting for this user's decision; 0 outside the business unit. */
  public int accountsToConfirm(Who who) {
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
  public Outcome<PeopleView> on(Who who, Command.OnPeople command, Terms terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          PartnershipJournal own = PartnershipJournal.of(change.request());
          PeopleViews views = new PeopleViews(change.request());
          PartnershipData.Journal journal = own.journal();
          LocalDate today = Civil.dayOf(change.now());
          if (change.stale(command, journal.head())) {
            throw new Undone(new Outcome.Changed<>(views.of(journal, today)));
          }
          PartnershipData.Journal after = after(own, change, journal, command);
          change.data().forgetNames();
          PeopleView view = views.of(after, today);
          if (command instanceof Command.ConfirmAccount confirm) {
            notifyConfirmed(change, view.roster(), confirm.request());
          }
          return new CommandRunner.Written<>(
              invited(change, view, command).map(view::handing).orElse(view), "people");
        },
        where ->
            view(who, Optional.empty())
                .<Outcome<PeopleView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  private static PartnershipData.Journal after(
      PartnershipJournal own,
      Change change,
      PartnershipData.Journal journal,
      Command.OnPeople command) {
    if (command instanceof Command.Erase it) {
      ValuesErased what = ErasedValues.what(it, journal.entries());
      return own.erase(journal, change.proposal(List.of(what)), change.caller().framework());
    }
    return own.append(
        journal, change.proposal(own.happenings(command)), false, change.caller().framework());
  }

  private static void notifyConfirmed(Change change, Roster roster, long place) {
    roster
        .accountRequest(place)
        .filter(request -> roster.address(request.account()).isPresent())
        .ifPresent(new AccountRequestNotifier(Telling.of(change.request()))::confirmed);
  }

  /** Emails the link to a new invitee, or returns it for the inviter to pass on. */
  private static Optional<MadeLink> invited(
      Change change, PeopleView view, Command.OnPeople command) {
    boolean handsOver =
        (command instanceof Command.InvitePerson first && first.handOver())
            || (command instanceof Command.InviteAgain again && again.handOver())
            || (command instanceof Command.DeclineAccount decline && decline.handOver());
    if (!(command instanceof Command.InvitePerson
        || command instanceof Command.InviteAgain
        || command instanceof Command.DeclineAccount)) {
      return Optional.empty();
    }
    if (SandboxId.is(change.partnership())) {
      throw new Undone(new Outcome.Refused<>(List.of(NOBODY_REAL)));
    }
    InvitedPerson its =
        view.roster().invited().values().stream()
            .max(Comparator.comparing(InvitedPerson::place))
            .orElseThrow();
    PersonLinks links = new PersonLinks(Telling.of(change.request()));
    if (handsOver) {
      return Optional.of(links.made(its, view.names().getOrDefault(its.person().value(), "")));
    }
    links.send(its);
    return Optional.empty();
  }
}
