package org.candour.application.request;

import java.util.Set;
import org.candour.application.command.Command;
import org.candour.application.store.Ids;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Decides which commands a closed partnership still accepts. It still holds personal data, so it
 * must be able to remove access and to erase. Every other command is refused.
 */
final class ClosedPartnershipPolicy {
  private static final Set<Class<? extends Command>> REMOVE_ACCESS =
      Set.of(
          Command.EndAppointment.class,
          Command.WithdrawInvitation.class,
          Command.EndAccess.class,
          Command.RefuseAccess.class,
          Command.EndPart.class,
          Command.DeclareConflict.class,
          Command.EndInvitation.class,
          Command.TellProgramNoMore.class);

  private static final Set<Class<? extends Command>> REMOVE_DATA =
      Set.of(
          Command.Erase.class,
          Command.EraseItems.class,
          Command.EraseRecord.class,
          Command.ThrowAwayDrafts.class);

  /**
   * Holds and unanswered challenges block erasure, so they must remain under the unit's control.
   */
  private static final Set<Class<? extends Command>> CONTROL_ERASURE =
      Set.of(Command.PlaceHold.class, Command.LiftHold.class, Command.AnswerChallenge.class);

  private ClosedPartnershipPolicy() {}

  static boolean allows(Command command, PartnershipId partnership, PartnershipData data) {
    if (command instanceof Command.AgreeOnAccess agreement) {
      return agreement.act() != JournalEvent.AnswerAgreed.Reply.GIVE;
    }
    if (command instanceof Command.WithdrawAppointment withdrawal) {
      // Withdrawing the end of an appointment would give access back.
      return data
          .journal(
              JournalSubject.ofPartnership(partnership.value()), Ids.ofPartnership(partnership))
          .entries()
          .stream()
          .anyMatch(
              entry ->
                  entry.place() == withdrawal.place()
                      && entry.what() instanceof JournalEvent.Appointed);
    }
    return REMOVE_ACCESS.contains(command.getClass())
        || REMOVE_DATA.contains(command.getClass())
        || CONTROL_ERASURE.contains(command.getClass());
  }
}
