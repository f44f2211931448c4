package org.candour.application.common.request;

import java.util.Set;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.Command;
import org.candour.application.common.command.CompleteRestoreTask;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.PublicationCommand;
import org.candour.application.common.command.RetentionCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.WebhookCommand;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AppointmentEvent;

/**
 * Decides which commands a closed partnership still accepts. It still holds personal data, so it
 * must be able to remove access and to erase. Every other command is refused.
 */
final class ClosedPartnershipPolicy {
  private static final Set<Class<? extends Command>> REMOVE_ACCESS =
      Set.of(
          AppointmentCommand.EndAppointment.class,
          PersonCommand.EndSessions.class,
          InvitationCommand.WithdrawInvitation.class,
          AccessCommand.RevokeAccess.class,
          AccessCommand.RefuseAccess.class,
          AccessCommand.RemoveRepresentative.class,
          AccessCommand.DeclareConflict.class,
          AgendaCommand.EndInvitation.class,
          WebhookCommand.DisableWebhook.class);

  private static final Set<Class<? extends Command>> REMOVE_DATA =
      Set.of(
          ErasureCommand.Erase.class,
          ErasureCommand.EraseItems.class,
          RetentionCommand.EraseRecord.class,
          PublicReferralCommand.DeclineReferral.class,
          PublicReferralCommand.DeclineReferrals.class,
          PublicReferralCommand.EraseReferral.class,
          PublicationCommand.WithdrawRelease.class,
          PolicyDraftCommand.DeleteDrafts.class);

  /**
   * Holds and unanswered challenges block erasure, so they must remain under the unit's control.
   */
  private static final Set<Class<? extends Command>> CONTROL_ERASURE =
      Set.of(
          RetentionCommand.PlaceHold.class,
          RetentionCommand.LiftHold.class,
          PublicReferralCommand.HoldReferral.class,
          PublicationCommand.KeepRelease.class,
          ScrutinyCommand.AnswerChallenge.class);

  private ClosedPartnershipPolicy() {}

  static boolean allows(Command command, PartnershipData data) {
    if (command instanceof AccessCommand.ApproveAccessDecision agreement) {
      return agreement.act() != AccessEvent.AccessDecisionApproved.Reply.GIVE;
    }
    if (command instanceof PublicReferralCommand.RecordReferralConflict conflict) {
      return conflict.conflicted();
    }
    if (command instanceof AppointmentCommand.WithdrawAppointment withdrawal) {
      // Withdrawing the end of an appointment would give access back.
      return data.ownJournal().entries().stream()
          .anyMatch(
              entry ->
                  entry.sequence() == withdrawal.sequence()
                      && entry.event() instanceof AppointmentEvent.Appointed);
    }
    return command instanceof CompleteRestoreTask
        || REMOVE_ACCESS.contains(command.getClass())
        || REMOVE_DATA.contains(command.getClass())
        || CONTROL_ERASURE.contains(command.getClass());
  }
}
