package org.candour.engine.access;

import java.util.List;
import java.util.Set;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;

/**
 * Finds the declarations that a person must still make, under the framework in force, before seeing
 * a case's papers. People with partnership-wide access do not take part in the case and are exempt.
 */
public final class OutstandingDeclarations {
  private OutstandingDeclarations() {}

  public static List<CaseAccessRules.Declaration> by(
      PersonId person, CaseFile caseFile, Assessment assessment) {
    List<CaseAccessRules.Declaration> asked =
        caseFile
            .frameworks()
            .on(LondonTime.dayOf(assessment.about()))
            .map(Framework::access)
            .map(access -> List.copyOf(access.declarations().values()))
            .orElse(List.of());
    if (asked.isEmpty()
        || assessment.matter().isPresent()
        || Authority.at(assessment.about(), caseFile.frameworks(), caseFile.appointments())
            .partnershipWidePost(person)
            .isPresent()) {
      return List.of();
    }
    Set<String> declared =
        AccessRecord.of(caseFile.journal()).declared().getOrDefault(person, Set.of());
    return asked.stream()
        .filter(declaration -> !declared.contains(declaration.id()))
        .filter(declaration -> !declaration.orDealtWith() || !dealtWith(person, caseFile))
        .toList();
  }

  /**
   * The handling of a conflict of interest is in the audit trail, so the person is not asked to
   * declare that there is none.
   */
  private static boolean dealtWith(PersonId person, CaseFile caseFile) {
    return caseFile
        .journal()
        .active(ConflictEnded.class)
        .anyMatch(ended -> ended.person().equals(person));
  }
}
