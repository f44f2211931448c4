package org.candour.application.messaging.mail;

import java.util.List;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.framework.Framework;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.InvitedPerson;

/**
 * Words the email that carries an invitation link. For a person who owes a return, it is the
 * request.
 */
record InvitationMailRenderer(MailEnqueuer context, Framework framework, MailSender sender) {
  /** Returns nothing for a reminder of a return that is no longer needed. */
  List<MailItem> render(OutboxRow row, IssuedInvitationLink link) {
    InvitedPerson invitee = new InvitationLinkIssuer(context).invited(row.person()).orElseThrow();
    if (invitee.moves().isPresent()) {
      return List.of(accountChange(link));
    }
    boolean reminder = InvitationLinkIssuer.isReminder(row);
    List<MailItem> requests = new InviteeRequests(context, invitee).render(sender, reminder);
    if (requests.isEmpty() && !reminder) {
      return List.of(accountSetup(link, isAppointedToReview(invitee)));
    }
    String joining =
        "We use Candour to share information securely. The link sets up your account first, which takes about 5 minutes. It works until "
            + MailDates.full(LondonTime.dayOf(link.until()))
            + ". If you are not the right person, please "
            + sender.contactPhrase()
            + ".";
    return requests.stream().map(request -> request.withOpening(joining)).toList();
  }

  private boolean isAppointedToReview(InvitedPerson invitee) {
    return context.data().appointments().reserved().stream()
        .filter(appointment -> appointment.person().equals(invitee.person()))
        .anyMatch(
            appointment ->
                appointment.holding() instanceof HoldsReviewRole
                    && appointment.isActiveAt(context.now()));
  }

  private MailItem accountSetup(IssuedInvitationLink link, boolean reviewer) {
    return MailItem.of(
        MailKind.INVITED,
        reviewer
            ? "You have been appointed to a review for " + framework.name()
            : "Set up your account with " + framework.name(),
        reviewer
            ? "You have been appointed to lead a review for "
                + framework.name()
                + ". You will read its papers and attach your report in Candour, which the partnership uses to share information securely."
            : "We have invited you to Candour, which "
                + framework.name()
                + " uses to request and share information securely for safeguarding reviews.",
        MailItem.Link.to(
            "Set up your account by " + MailDates.full(LondonTime.dayOf(link.until()))),
        "The link is for you only. If you are interrupted, open it again.",
        "If you are not the right person, please " + sender.contactPhrase() + ".");
  }

  private MailItem accountChange(IssuedInvitationLink link) {
    return MailItem.of(
        MailKind.INVITED,
        "Move to your new account with " + framework.name(),
        "Use this link to move your roles and records in Candour to a new account. Your previous account will then lose its access to "
            + framework.name()
            + ".",
        MailItem.Link.to(
            "Move to your new account by " + MailDates.full(LondonTime.dayOf(link.until()))),
        "Sign in with the new account for this email address. The link works once.",
        "If you did not ask for this, please " + sender.contactPhrase() + ".");
  }
}
