package org.candour.web.people.admin;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.people.admin.InvitationLinkService.InvitationDetails;
import org.candour.application.people.admin.InvitationLinkService.Standing;
import org.candour.domain.rule.Reason;

/**
 * View model of an invitation link: what it is for, or why it cannot be used and what to do.
 *
 * @param linkUrl the link's URL; empty if it is of no further use
 * @param usable whether it can be used
 * @param mayRegister whether to offer the creation of an account
 */
public record JoinPage(
    String title,
    String message,
    String guidance,
    String name,
    String linkUrl,
    boolean usable,
    boolean signedIn,
    boolean mayRegister) {
  private static final String ACCOUNT_BINDING_NOTICE =
      "The account that you use will become your account for this partnership. If you are interrupted, open this link again.";

  private static final String ACCOUNT_CHANGE_NOTICE =
      "Your roles and records will move to the account that you sign in with, and your previous account will lose its access to this partnership. You can only use this link once.";
  private static final String NEEDS_CONFIRMATION =
      "The account you are signed in with is not verified for the email address that was invited."
          + " If you have an account for that address, sign out and open this link again. If you"
          + " continue, the business unit will see your account’s name and email address, and must"
          + " confirm it before you get access.";

  static JoinPage of(
      InvitationDetails invited, String here, boolean signedIn, boolean mayRegister) {
    boolean open = invited.status() == Standing.OPEN;
    // Offer sign-in on a used link: its user continues from there, and anyone else's attempt is
    // recorded.
    boolean signsIn = invited.status() == Standing.USED && !signedIn;
    return new JoinPage(
        title(invited),
        open
            ? describeInvitee(invited)
            : joinReasons(invited, reason -> Optional.of(reason.message())),
        open ? next(invited) : joinReasons(invited, Reason::remedy),
        invited.name(),
        open || signsIn ? here : "",
        open,
        signedIn,
        mayRegister);
  }

  private static String next(InvitationDetails invited) {
    if (invited.needsConfirmation()) {
      return NEEDS_CONFIRMATION;
    }
    return invited.changesAccount() ? ACCOUNT_CHANGE_NOTICE : ACCOUNT_BINDING_NOTICE;
  }

  private static String describeInvitee(InvitationDetails invited) {
    return "This link is for "
        + invited.name()
        + (invited.first() ? ", the partnership’s first administrator." : ".");
  }

  private static String joinReasons(
      InvitationDetails invited, Function<Reason, Optional<String>> part) {
    return invited.reasons().stream()
        .flatMap(reason -> part.apply(reason).stream())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String title(InvitationDetails invited) {
    return switch (invited.status()) {
      case OPEN -> invitedTo(invited) + invited.partnership();
      case USED -> "This link has already been used";
      case IN -> "Your account is ready";
      case ENDED -> "This link has expired";
      case REPLACED -> "This link has been replaced";
      case WITHDRAWN -> "This invitation has been withdrawn";
      case WAITING -> "Your account is awaiting confirmation";
      case DECLINED -> "Your account was not confirmed";
      case CURRENT_ACCOUNT -> "Sign in with your new account";
      case REFUSED, OPERATOR -> "You cannot use this link";
      case UNKNOWN -> "This link does not work";
    };
  }

  private static String invitedTo(InvitationDetails invited) {
    if (invited.changesAccount()) {
      return "Move to a new account with ";
    }
    return invited.first() ? "Set up " : "Join ";
  }
}
