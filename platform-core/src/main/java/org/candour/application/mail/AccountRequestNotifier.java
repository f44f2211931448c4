package org.candour.application.mail;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.store.Ids;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.Roster;
import org.candour.engine.validation.Authority;

/**
 * Emails about accounts that need confirmation: to the business unit while one is waiting, and to
 * the invited address once it is confirmed. They do not identify the account.
 */
public record AccountRequestNotifier(MailEnqueuer context) {
  private static final String WAITING = "account/waiting";
  private static final String CONFIRMED = "account/confirmed";

  /** Notifies the business unit. Requests that arrive together share one line in one email. */
  public void requested(AccountRequest request) {
    context.enqueue(
        authority().businessUnitMembers(),
        MailKind.YOURS,
        journalId(),
        WAITING,
        Long.toString(request.place()));
  }

  /**
   * Notifies the invited address. {@link MailEnqueuer#enqueue} would skip the account, which had no
   * address here when the transaction began.
   */
  public void confirmed(AccountRequest request) {
    OutboxRow row =
        OutboxRow.of(
            Ids.next(context.now()),
            request.account(),
            MailKind.YOURS.code(),
            journalId(),
            CONFIRMED,
            Long.toString(request.place()),
            context.now());
    context.tx().repository(OutboxRepository.class).put(context.p(), List.of(row));
  }

  static boolean handles(String about) {
    return about.equals(WAITING) || about.equals(CONFIRMED);
  }

  /** The text at the time of sending; empty if there is no longer anything to decide. */
  Optional<MailItem> render(OutboxRow row) {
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
    JournalSubject partnership = JournalSubject.ofPartnership(context.p().value());
    Roster roster =
        Engine.roster(context.data().journal(partnership, journalId()).entries(), Instant.MAX);
    return authority().isBusinessUnit(recipient) && !roster.pendingAccounts().isEmpty();
  }

  private Authority authority() {
    return Authority.at(context.now(), context.data().history(), context.data().appointments());
  }

  private String journalId() {
    return Ids.ofPartnership(context.p());
  }
}
