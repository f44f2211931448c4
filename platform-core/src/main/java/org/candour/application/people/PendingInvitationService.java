package org.candour.application.people;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.candour.application.common.request.CommandRunner;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.messaging.mail.InvitationExpiry;
import org.candour.application.messaging.mail.InvitationLinkIssuer;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;

/**
 * Finds the invitations to an account's verified address, for a user who signed in without the
 * link. They still need the link: an address such as a school office's may have changed hands since
 * it was verified.
 */
public record PendingInvitationService(CommandRunner runner, QueryRunner queries) {
  /** An invitation that has been neither accepted nor withdrawn. */
  public record Pending(String partnership, boolean expired) {}

  public List<Pending> find(AccountProfile profile) {
    return forEach(profile, PendingInvitationService::describe);
  }

  /** Emails the open ones again, at most once an hour, and returns whether there are any. */
  public boolean emailAgain(AccountProfile profile) {
    return forEach(profile, PendingInvitationService::emailAgain).contains(true);
  }

  private static boolean emailAgain(PartnershipJournal journal, InvitedPerson invitee) {
    boolean open = journal.now().isBefore(invitee.until());
    if (open) {
      new InvitationLinkIssuer(
              new MailEnqueuer(journal.partnership(), journal.tx(), journal.data(), journal.now()))
          .sendAgain(invitee, journal.now().truncatedTo(ChronoUnit.HOURS).toString());
    }
    return open;
  }

  private static Pending describe(PartnershipJournal journal, InvitedPerson invitee) {
    return new Pending(
        journal
            .data()
            .history()
            .on(LondonTime.dayOf(journal.now()))
            .map(Framework::name)
            .orElse(""),
        !journal.now().isBefore(invitee.until()));
  }

  private <T> List<T> forEach(
      AccountProfile profile, BiFunction<PartnershipJournal, InvitedPerson, T> action) {
    List<T> results = new ArrayList<>();
    for (PartnershipId partnership :
        profile.verifiedAddress().map(this::partnershipsWith).orElse(List.of())) {
      runner
          .found(
              partnership,
              (data, tx, now) -> {
                PartnershipJournal journal = new PartnershipJournal(partnership, tx, data, now);
                return invitee(journal, profile).map(invitee -> action.apply(journal, invitee));
              })
          .ifPresent(results::add);
    }
    return results;
  }

  private List<PartnershipId> partnershipsWith(String address) {
    return queries.inTransactionWithRetry(tx -> tx.appointments().partnershipsWithAddress(address));
  }

  private static Optional<InvitedPerson> invitee(
      PartnershipJournal journal, AccountProfile profile) {
    Roster roster =
        new InvitationExpiry(journal.partnership(), journal.tx()).applyTo(journal.roster());
    return roster.invited().values().stream()
        .filter(invitee -> invitee.isPending() && !journal.data().closed())
        .filter(invitee -> profile.matches(roster.address(invitee.person())))
        .findFirst();
  }
}
