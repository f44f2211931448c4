package org.candour.web.cases;

import org.candour.application.cases.CaseView;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.cases.Correctability;
import org.candour.engine.text.CorrectedEntry;

/** Determines who may correct a journal entry. */
public record CorrectableEntry(CaseView view, JournalEntry entry) {

  /** Returns the entry with its corrections applied. */
  public CorrectedEntry corrected() {
    return new CorrectedEntry(entry, view.history());
  }

  /** Whether the entry can be corrected, and the reader has the right to do so. */
  public boolean mayBeCorrected() {
    return (mayChangeTime() || mayBeWithdrawn())
        && !corrected().withdrawn()
        && view.canCorrect(entry);
  }

  public boolean mayChange(Field answer) {
    return rules().allows(answer);
  }

  public boolean mayChangeTime() {
    return rules().allows(Corrected.HAPPENED);
  }

  public boolean mayBeWithdrawn() {
    return rules().allows(Corrected.WITHDRAWN);
  }

  private Correctability rules() {
    return new Correctability(entry.event(), view.assessment());
  }
}
