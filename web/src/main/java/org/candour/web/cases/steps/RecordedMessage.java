package org.candour.web.cases.steps;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.web.common.FlashMessage;

/** Chooses the banner after a step is recorded. */
final class RecordedMessage {
  private RecordedMessage() {}

  /** A report of something that broke a rule is saved without effect, which is not a success. */
  static FlashMessage after(CaseView before, CaseView after) {
    long known = before.history().stream().mapToLong(JournalEntry::sequence).max().orElse(0);
    boolean breach =
        after.history().stream()
            .filter(entry -> entry.sequence() > known && !entry.effective())
            .flatMap(entry -> entry.verdict().marks().stream())
            .anyMatch(flag -> flag.kind() == EntryFlag.Kind.BREACH);
    List<JournalEntry> added =
        after.history().stream().filter(entry -> entry.sequence() > known).toList();
    if (!breach && added.size() == 1 && added.get(0).event() instanceof DecisionEvent.Agreed) {
      return FlashMessage.RESPONSE_RECORDED;
    }
    return breach ? FlashMessage.NOT_COUNTED : FlashMessage.RECORDED;
  }
}
