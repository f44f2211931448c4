package org.candour.engine.people;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.InvitationEvent.AccountChanged;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.InvitationEvent.AccountConfirmed;
import org.candour.domain.journal.InvitationEvent.AccountDeclined;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.KnownEntry;

/**
 * An account's request to accept an invitation that was sent to another address.
 *
 * <p>A request reserves nothing: the link still works for the invited person, and other accounts
 * can wait beside it. It outlasts its link, so that declining one account does not cancel another.
 *
 * @param sequence of its journal entry, which identifies it
 */
public record AccountRequest(
    long sequence, AccountConfirmationRequested entry, Instant requested, Status status) {
  /** What became of a request. */
  public enum Status {
    PENDING,
    CONFIRMED,
    DECLINED,
    /** The invitation was accepted or withdrawn before the business unit decided. */
    LAPSED
  }

  /** Every request in a partnership's journal, oldest first. */
  static List<AccountRequest> in(List<KnownEntry> journal) {
    Map<Long, AccountRequest> requests = new LinkedHashMap<>();
    for (KnownEntry known : journal) {
      if (!known.entry().effective()) {
        continue;
      }
      if (known.event() instanceof AccountConfirmationRequested entry) {
        Instant recorded = known.entry().metadata().recorded();
        requests.put(
            known.sequence(),
            new AccountRequest(known.sequence(), entry, recorded, Status.PENDING));
      } else if (known.event() instanceof AccountConfirmed confirmed) {
        requests.computeIfPresent(
            confirmed.request(), (sequence, request) -> request.settle(Status.CONFIRMED));
      } else if (known.event() instanceof AccountDeclined declined) {
        requests.computeIfPresent(
            declined.request(), (sequence, request) -> request.settle(Status.DECLINED));
      } else if (known.event() instanceof InvitationAccepted accepted) {
        lapse(requests, accepted.invited());
      } else if (known.event() instanceof AccountChanged changed) {
        lapse(requests, changed.invited());
      } else if (known.event() instanceof InvitationWithdrawn withdrawn) {
        lapse(requests, withdrawn.person());
      }
    }
    return List.copyOf(requests.values());
  }

  private static void lapse(Map<Long, AccountRequest> requests, PersonId invited) {
    requests.replaceAll(
        (sequence, request) ->
            request.invited().equals(invited) ? request.settle(Status.LAPSED) : request);
  }

  private AccountRequest settle(Status outcome) {
    return isPending() ? new AccountRequest(sequence, entry, requested, outcome) : this;
  }

  public boolean isPending() {
    return status == Status.PENDING;
  }

  /** The id of the invited person. */
  public PersonId invited() {
    return entry.invited();
  }

  public PersonId account() {
    return entry.person();
  }

  /** The name on the account, which its holder may have chosen; empty if absent or erased. */
  public Optional<String> name() {
    return text(AccountConfirmationRequested.NAME);
  }

  /** The account's email address; empty if absent or erased. */
  public Optional<String> address() {
    return text(AccountConfirmationRequested.ADDRESS);
  }

  /** Whether the identity provider had verified the address. */
  public boolean verified() {
    return entry.verified();
  }

  /** Whether a name or address was supplied and has been erased since. */
  public boolean isErased(String field) {
    return entry.answers().containsKey(field) && text(field).isEmpty();
  }

  private Optional<String> text(String field) {
    return Optional.ofNullable(entry.answers().get(field)).flatMap(Value::asText);
  }
}
