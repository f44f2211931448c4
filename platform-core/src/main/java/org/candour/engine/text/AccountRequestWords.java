package org.candour.engine.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.InvitationEvent.AccountChangeStarted;
import org.candour.domain.journal.InvitationEvent.AccountChanged;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.InvitationEvent.AccountConfirmed;
import org.candour.domain.journal.InvitationEvent.AccountDeclined;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.Roster;

/**
 * Describes accounts that needed confirmation and changes of account, for the People page and its
 * history.
 *
 * @param names by person
 */
public record AccountRequestWords(Roster roster, Map<String, String> names) {
  /** The name on the account, or why there is none. */
  public static String name(AccountRequest request) {
    return request.name().orElseGet(() -> missing(request, AccountConfirmationRequested.NAME));
  }

  /** The account's email address, or why there is none. */
  public static String address(AccountRequest request) {
    return request
        .address()
        .orElseGet(() -> missing(request, AccountConfirmationRequested.ADDRESS));
  }

  private static String missing(AccountRequest request, String field) {
    return request.isErased(field) ? "Erased" : "Not provided";
  }

  /** The heading of a history entry; empty for entries of other kinds. */
  Optional<String> title(JournalEvent event) {
    if (event instanceof AccountConfirmationRequested request) {
      return Optional.of("Account confirmation requested for " + nameOf(request.invited()));
    }
    if (event instanceof AccountConfirmed confirmed) {
      return Optional.of("Account confirmed" + forInvitee(confirmed.request()));
    }
    if (event instanceof AccountDeclined declined) {
      return Optional.of("Account declined" + forInvitee(declined.request()));
    }
    if (event instanceof AccountChangeStarted started) {
      return Optional.of("Link for a new account issued: " + nameOf(started.person()));
    }
    if (event instanceof AccountChanged changed) {
      return Optional.of(nameOf(changed.person()) + " moved to a new account");
    }
    return Optional.empty();
  }

  /** The text of a history entry; empty for entries of other kinds. */
  Optional<List<String>> details(JournalEvent event) {
    if (event instanceof AccountChangeStarted) {
      return Optional.of(List.of("Their current account works until the link is used."));
    }
    if (event instanceof AccountChanged changed) {
      return Optional.of(
          List.of(
              "Their account ID is now "
                  + changed.account()
                  + ". Their previous account no longer has access."));
    }
    if (event instanceof AccountConfirmationRequested request) {
      return Optional.of(
          List.of(
              "The link was used by an account that was not verified for the invited address.",
              "Name on the account: " + answer(request, AccountConfirmationRequested.NAME) + ".",
              "Email address of the account: "
                  + answer(request, AccountConfirmationRequested.ADDRESS)
                  + verification(request)
                  + ".",
              "Account ID: " + request.person() + "."));
    }
    if (event instanceof AccountConfirmed confirmed) {
      return Optional.of(
          List.of(
              "The account in entry " + confirmed.request() + " belongs to the invited person."));
    }
    if (event instanceof AccountDeclined declined) {
      return Optional.of(
          List.of(
              "The account in entry "
                  + declined.request()
                  + " was not given access. Its link no longer works."));
    }
    return Optional.empty();
  }

  private static String verification(AccountConfirmationRequested request) {
    if (!request.answers().containsKey(AccountConfirmationRequested.ADDRESS)) {
      return "";
    }
    return request.verified() ? " (verified)" : " (not verified)";
  }

  private static String answer(AccountConfirmationRequested request, String field) {
    return Optional.ofNullable(request.answers().get(field))
        .map(value -> value.open().displayText())
        .orElse("not provided");
  }

  private String forInvitee(long sequence) {
    return roster
        .accountRequest(sequence)
        .map(request -> " for " + nameOf(request.invited()))
        .orElse("");
  }

  private String nameOf(PersonId person) {
    return PersonNames.nameOf(names, person);
  }
}
