package org.candour.application.cases;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.projection.DerivedCase;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;

/**
 * The entries that one command appended to a case.
 *
 * @param journal the whole journal, including the new entries
 * @param before the case before the new entries, if already derived
 * @param derived the case with them
 */
public record CaseUpdate(
    String caseId,
    List<JournalEntry> journal,
    List<JournalEntry> appended,
    Optional<DerivedCase> before,
    DerivedCase derived) {
  /** Returns the assessment with the new entries. */
  public Assessment after() {
    return derived.assessment();
  }
}
