package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command that issues or manages an invitation to join a partnership. */
public sealed interface InvitationCommand extends PeopleCommand {
  /**
   * Invites a new person and specifies the appointment they get on accepting.
   *
   * @param handOver whether the inviter receives the link to pass on, instead of an email being
   *     sent
   */
  @Stored("InvitePerson")
  @CommandLabel("Invite a person to the partnership")
  record InvitePerson(
      String name,
      String address,
      Optional<String> telephone,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers,
      boolean handOver)
      implements InvitationCommand {}

  /** Issues a new link for a pending invitation, which invalidates the previous one. */
  @Stored("InviteAgain")
  @CommandLabel("Resend an invitation")
  record ResendInvitation(PersonId person, boolean handOver) implements InvitationCommand {}

  /** Withdraws a pending invitation. */
  @Stored("WithdrawInvitation")
  @CommandLabel("Withdraw an invitation")
  record WithdrawInvitation(PersonId person) implements InvitationCommand {}

  /**
   * Confirm that a waiting account belongs to the invited person. It names one request, so an
   * account that follows the same link a moment later cannot be confirmed in its place.
   */
  @Stored("ConfirmAccount")
  @CommandLabel("Confirm an account for an invitation")
  record ConfirmAccount(long request) implements InvitationCommand {}

  /** Decline a waiting account, and replace the link that it used with a new one. */
  @Stored("DeclineAccount")
  @CommandLabel("Decline an account for an invitation")
  record DeclineAccount(long request, boolean handOver) implements InvitationCommand {}

  /**
   * Issues a link with which a person moves to a new account, in place of any that is pending.
   *
   * @param address the email address of the new account
   */
  @Stored("ChangeAccount")
  @CommandLabel("Move a person to a new account")
  record ChangeAccount(PersonId person, String address, boolean handOver)
      implements InvitationCommand {}
}
