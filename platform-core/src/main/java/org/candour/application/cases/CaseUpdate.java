package org.candour.application.cases;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;

/**
 * The entries that one command appended to a case.
 *
 * @param journal the whole journal, including the new entries
 * @param before the assessment before the new entries, if already calculated
 */
public record CaseUpdate(
    String caseId,
    List<JournalEntry> journal,
    List<JournalEntry> appended,
    Optional<Assessment> before,
    Assessment after) {}
