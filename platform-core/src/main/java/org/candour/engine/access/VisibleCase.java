package org.candour.engine.access;

import java.util.List;
import java.util.Set;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.HiddenStep;

/**
 * A case as one person may see it for the time being.
 *
 * @param assessment how it stands without what they may not see
 * @param journal its entries without those
 * @param unseen the steps that are left out, whether or not they have been taken
 * @param withheld why answers are taken out of entries that are shown
 * @param partly the places of those entries
 * @param papers the papers of its reviews, those that are not for them among them
 * @param toDeclare what they have to declare first; then nothing of the case is shown but that it
 *     is there, with the types of its reviews
 * @param limited the reviews that they do not read in full, and {@link ReviewType#OF_CASE} if they
 *     read none
 */
public record VisibleCase(
    Assessment assessment,
    List<JournalEntry> journal,
    List<HiddenStep> unseen,
    List<Reason> withheld,
    Set<Long> partly,
    List<PaperStatus> papers,
    List<CaseAccessRules.Declaration> toDeclare,
    Set<String> limited) {
  public VisibleCase {
    journal = List.copyOf(journal);
    unseen = List.copyOf(unseen);
    withheld = List.copyOf(withheld);
    partly = Set.copyOf(partly);
    papers = List.copyOf(papers);
    toDeclare = List.copyOf(toDeclare);
    limited = Set.copyOf(limited);
  }

  static VisibleCase awaiting(List<CaseAccessRules.Declaration> toDeclare, Assessment whole) {
    return new VisibleCase(
        whole.withheld(),
        List.of(),
        List.of(),
        List.of(),
        Set.of(),
        List.of(),
        toDeclare,
        Set.of());
  }
}
