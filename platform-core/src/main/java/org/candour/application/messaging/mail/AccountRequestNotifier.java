package org.candour.application.messaging.mail;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.Ids;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.Roster;

/**
 * Emails about accounts that need confirmation: to the business unit while one is waiting, and to
 * the invited address once it is confirmed. Also warns people of a link that could replace an
 * account. None identifies the account.
 */
public record AccountRequestNotifier(MailEnqueuer context) {
  private static final String WAITING = "account/waiting";
  private static final String CONFIRMED = "account/confirmed";
  private static final String CHANGE_STARTED = "account/change";
  private static final String RECOVERY = "account/recovery";

  /** Notifies the business unit. Requests that arrive together share one line in one email. */
  public void requested(AccountRequest request) {
    context.enqueue(
        context.authority().businessUnitMembers(),
        MailKind.YOURS,
        journalId(),
        WAITING,
        Long.toString(request.sequence()));
  }

  /**
   * Notifies the invited address. {@link MailEnqueuer#enqueue} would skip the account, which had no
   * address here when the transaction began.
   */
  public void confirmed(PersonId person, long request) {
    OutboxRow row =
        context.row(person, MailKind.YOURS, journalId(), CONFIRMED, Long.toString(request));
    context.put(List.of(row));
  }

  /** Warns a person that a link to move them to a new account went to another address. */
  public void changeStarted(PersonId person, long sequence) {
    warn(Set.of(person), CHANGE_STARTED, sequence);
  }

  /** Warns the business unit that the service operator has issued a recovery link. */
  public void recoveryStarted(long sequence) {
    warn(context.authority().businessUnitMembers(), RECOVERY, sequence);
  }

  /** Sent at once, because the person's address changes when the link is used. */
  private void warn(Collection<PersonId> people, String about, long sequence) {
    List<OutboxRow> rows =
        people.stream()
            .filter(context.reachablePeople()::contains)
            .map(
                person ->
                    context
                        .row(person, MailKind.YOURS, journalId(), about, Long.toString(sequence))
                        .unbatched(context.now()))
            .toList();
    context.put(rows);
  }

  static boolean handles(String about) {
    return Set.of(WAITING, CONFIRMED, CHANGE_STARTED, RECOVERY).contains(about);
  }

  /** The text at the time of sending; empty if there is no longer anything to decide. */
  Optional<MailItem> render(OutboxRow row) {
    if (row.about().equals(CHANGE_STARTED)) {
      return Optional.of(
          MailItem.of(
              MailKind.YOURS,
              "Your access is moving to a new account",
              "We have issued a link for another email address, to move your roles and records to a new account. Your current account works until the link is used.",
              MailItem.Link.to("Sign in", "work"),
              "If you did not ask for this, tell us straight away."));
    }
    if (row.about().equals(RECOVERY)) {
      return Optional.of(
          MailItem.of(
              MailKind.YOURS,
              "A recovery link has been issued for the business unit",
              "The operator of the service has issued a link that gives an account access as a member of the business unit.",
              MailItem.Link.to("Check the link", "people"),
              "If the business unit did not ask for this, withdraw the link and contact the operator."));
    }
    if (row.about().equals(CONFIRMED)) {
      return Optional.of(
          MailItem.of(
              MailKind.YOURS,
              "Your account is ready",
              "We have confirmed the account that used your invitation link.",
              MailItem.Link.to("Sign in", "work"),
              "If you did not use the link, tell us straight away."));
    }
    return hasAccountToDecide(row.person())
        ? Optional.of(
            MailItem.of(
                MailKind.YOURS,
                "Action needed: Confirm or decline an account",
                "An invitation link was used by an account that is not verified for the invited"
                    + " email address. The account has no access unless you confirm it.",
                MailItem.Link.to("Check the account", "people")))
        : Optional.empty();
  }

  private boolean hasAccountToDecide(PersonId recipient) {
    JournalSubject partnership = JournalSubject.ofPartnership(context.partnership().value());
    Roster roster =
        PeopleEngine.roster(
            context.data().journal(partnership, journalId()).entries(), Instant.MAX);
    return context.authority().isBusinessUnit(recipient) && !roster.pendingAccounts().isEmpty();
  }

  private String journalId() {
    return Ids.ofPartnership(context.partnership());
  }
}
