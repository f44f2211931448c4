package org.candour.application.cases;

import java.util.List;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.cases.DeathEntries;

/** Maps commands on a subject's death to events. */
record DeathEventMapper(CommandContext context, CaseRow row) {
  List<JournalEvent> eventsFor(FamilyCommand.RecordDeath death) {
    DeathEntries entries = entries();
    RollbackException.refuseIfAny(
        entries.refusal(death.member(), death.diedOn(), death.kind(), context.happened()));
    return entries.record(death.member(), death.diedOn(), death.kind());
  }

  List<JournalEvent> eventsFor(FamilyCommand.WithdrawDeath withdrawal) {
    DeathEntries entries = entries();
    RollbackException.refuseIfAny(entries.withdrawalRefusal(withdrawal.member()));
    return entries.withdraw(withdrawal.member());
  }

  /** Checks authority first, because the other refusals reveal who has died, and when. */
  private DeathEntries entries() {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can record or withdraw a death.")
              .withRemedy("Tell the business unit what has happened."));
    }
    LoadedCase loaded = context.load(row);
    Framework framework =
        JournalWriter.newest(loaded.assessment())
            .flatMap(review -> context.data().history().version(review.version()))
            .orElseThrow();
    return new DeathEntries(framework, loaded.assessment(), loaded.caseFile().journal());
  }
}
