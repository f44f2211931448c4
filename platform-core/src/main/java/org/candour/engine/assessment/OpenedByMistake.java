package org.candour.engine.assessment;

import java.util.Optional;
import org.candour.domain.journal.ReviewEvent.CaseSetAside;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;

/**
 * Marks a case as opened by mistake. It stays in the audit trail, but nothing is owed in it.
 *
 * @param sequence the sequence number of the entry; withdrawing that entry reverses it
 * @param instead the reference of the correct case, if this one is a duplicate
 */
public record OpenedByMistake(long sequence, EventTime when, Optional<String> instead) {

  /** Reads the marker from the journal. Empty if there is none or it was withdrawn. */
  public static Optional<OpenedByMistake> in(CaseJournalIndex index) {
    return index
        .journal()
        .activeEntries(CaseSetAside.class)
        .reduce((first, second) -> second)
        .map(
            known ->
                new OpenedByMistake(
                    known.sequence(), known.happened(), ((CaseSetAside) known.event()).instead()));
  }

  /** Builds the refusal for acting in the case. */
  public Reason reason() {
    return Reason.integrity(
            "what",
            "This case was closed on "
                + when.displayText()
                + ", because it was opened by mistake."
                + instead.map(other -> " The correct case is " + other + ".").orElse(""))
        .withRemedy(
            instead
                .map(other -> "Record it in case " + other + ".")
                .orElse(
                    "If the case should not have been closed, ask the business unit to"
                        + " withdraw entry "
                        + sequence
                        + "."));
  }
}
