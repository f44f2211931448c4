package org.candour.engine.access;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.family.Family;

/**
 * What a case shows an agency that it asks, for sending to the agency outside the service. It comes
 * from the filter that serves the agency's own pages, but has no hidden address or restricted words
 * even if the agency gave them.
 *
 * @param facts only those that identify the subjects
 * @param changes how people differ from what the agency last answered for, by member id
 */
public record AgencyDisclosure(
    VisibleCase visible, Family family, Facts facts, Map<String, List<SearchChange>> changes) {

  /** Filters a case for the agency of one of its returns. */
  public static AgencyDisclosure of(CaseFile caseFile, Assessment now, AgencyReturn asked) {
    CaseReader reader = CaseReader.ofLetter(caseFile, now, asked.agency());
    VisibleCase visible = new CaseVisibilityFilter(caseFile, now, reader.person()).of(now, reader);
    Facts shown = visible.assessment().facts();
    Map<String, Value> own =
        new HashMap<>(new FamilyForAgency(caseFile, reader).limitAddress(shown.values()));
    own.keySet().removeIf(id -> !shown.meanings().of(id).identifiesSubject());
    Facts facts = new Facts(own, shown.others(), shown.meanings());
    Framework framework = caseFile.frameworkOf(asked.review()).orElseThrow();
    Family family = visible.family().withFacts(facts, framework);
    return new AgencyDisclosure(
        visible,
        family,
        facts,
        new AgencySearches(caseFile.journal(), now)
            .answeredUntil(asked.agency())
            .map(last -> SearchChange.between(familyAt(last, caseFile, framework), family))
            .orElse(Map.of()));
  }

  private static Family familyAt(long last, CaseFile caseFile, Framework framework) {
    List<JournalEntry> then =
        caseFile.journal().stream().filter(entry -> entry.sequence() <= last).toList();
    return Family.of(then, Instant.MAX)
        .withFacts(
            new CaseJournalIndex(Instant.MAX, caseFile.withJournal(then)).facts(), framework);
  }
}
