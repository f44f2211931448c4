package org.candour.web.people;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.engine.text.AccountRequestWords;

/**
 * A waiting account beside the invitation that it used, for the business unit to compare.
 *
 * @param roles what the account gets if it is confirmed
 * @param warning what is wrong with the account's address; empty if it has none
 */
public record AccountRequestCard(
    long request,
    String invitedName,
    String invitedAddress,
    List<String> roles,
    String accountName,
    String accountAddress,
    String warning,
    String requested) {

  /** Empty for users outside the business unit. */
  static List<AccountRequestCard> pending(PeopleView view, Caller caller) {
    return caller.canManageAccounts()
        ? view.roster().pendingAccounts().stream().map(request -> of(request, view)).toList()
        : List.of();
  }

  private static AccountRequestCard of(AccountRequest request, PeopleView view) {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    Optional<String> invitedAddress = view.roster().address(request.invited());
    return new AccountRequestCard(
        request.sequence(),
        formatter.name(request.invited()),
        invitedAddress.orElse("Not recorded"),
        roles(request, view),
        AccountRequestWords.name(request),
        AccountRequestWords.address(request),
        warning(request, invitedAddress),
        LondonTime.format(request.requested()));
  }

  private static List<String> roles(AccountRequest request, PeopleView view) {
    AppointmentFormatter formatter = new AppointmentFormatter(view);
    return view.roster()
        .movedBy(request.invited())
        .map(
            person ->
                List.of(
                    "All the roles and records of "
                        + formatter.name(person)
                        + ", in place of their current account"))
        .orElseGet(() -> formatter.of(request.invited()).stream().map(formatter::role).toList());
  }

  /** Never says "verified", which could be read as "this is the invited person". */
  private static String warning(AccountRequest request, Optional<String> invitedAddress) {
    if (request.address().isEmpty()) {
      return "";
    }
    if (!request.verified()) {
      return "Not verified";
    }
    String address = request.address().get();
    return invitedAddress.filter(invited -> WorkEmailAddress.same(invited, address)).isPresent()
        ? ""
        : "Different address";
  }
}
