package org.candour.engine.access;

import java.util.List;
import java.util.Set;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.HiddenStep;
import org.candour.engine.family.Family;
import org.candour.engine.validation.Journal;

/**
 * A case as one person may currently see it.
 *
 * @param assessment the assessment without the hidden content
 * @param journal the entries without the hidden content
 * @param hiddenSteps the hidden steps, whether complete or not
 * @param withheld the reasons why answers are redacted from visible entries
 * @param redactedSequences the sequence numbers of the redacted entries
 * @param papers the papers of its reviews, including those the person may not see
 * @param toDeclare the declarations still to be made; until then only the case's existence and
 *     review types are shown
 * @param limited the reviews that they do not read in full, and {@link ReviewType#OF_CASE} if they
 *     read none
 * @param family the family and household, with the details that they may see
 */
public record VisibleCase(
    Assessment assessment,
    Journal journal,
    List<HiddenStep> hiddenSteps,
    List<Reason> withheld,
    Set<Long> redactedSequences,
    List<PaperStatus> papers,
    List<CaseAccessRules.Declaration> toDeclare,
    Set<String> limited,
    Family family) {
  public VisibleCase {

    hiddenSteps = List.copyOf(hiddenSteps);
    withheld = List.copyOf(withheld);
    redactedSequences = Set.copyOf(redactedSequences);
    papers = List.copyOf(papers);
    toDeclare = List.copyOf(toDeclare);
    limited = Set.copyOf(limited);
  }

  static VisibleCase awaiting(
      List<CaseAccessRules.Declaration> toDeclare, Assessment assessment, NameDisclosure names) {
    return new VisibleCase(
        assessment.withheld(names::outsideCase),
        Journal.of(List.of()),
        List.of(),
        List.of(),
        Set.of(),
        List.of(),
        toDeclare,
        Set.of(),
        Family.unknown());
  }
}
