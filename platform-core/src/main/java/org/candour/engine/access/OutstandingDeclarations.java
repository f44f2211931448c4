package org.candour.engine.access;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessRecord;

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
        || caseFile.authorityAt(assessment.about()).partnershipWidePost(person).isPresent()) {
      return List.of();
    }
    Set<String> declared =
        AccessRecord.of(caseFile.journal()).declared().getOrDefault(person, Set.of());
    return among(asked, declared, conflictsEnded(caseFile).anyMatch(person::equals));
  }

  /**
   * Returns the declarations that a person has yet to make.
   *
   * @param conflictEnded whether their conflict of interest has been dealt with. That is in the
   *     audit trail, so they are not asked to declare that there is none
   */
  static List<CaseAccessRules.Declaration> among(
      Collection<CaseAccessRules.Declaration> asked, Set<String> made, boolean conflictEnded) {
    return asked.stream()
        .filter(declaration -> !made.contains(declaration.id()))
        .filter(declaration -> !declaration.orDealtWith() || !conflictEnded)
        .toList();
  }

  static Stream<PersonId> conflictsEnded(CaseFile caseFile) {
    return caseFile.journal().active(ConflictEnded.class).map(ConflictEnded::person);
  }
}
