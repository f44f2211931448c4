package org.candour.engine.access;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.journal.Happening.ConflictEnded;
import org.candour.pathway.Access;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Finds the declarations that a person must still make, under the framework in force, before seeing
 * a case's papers. People with partnership-wide access do not take part in the case and are exempt.
 */
public final class Undeclared {
  private Undeclared() {}

  public static List<Access.Declaration> by(PersonId person, CaseFile caseFile, Assessment now) {
    List<Access.Declaration> asked =
        caseFile
            .frameworks()
            .on(Civil.dayOf(now.about()))
            .map(Framework::access)
            .map(access -> List.copyOf(access.declarations().values()))
            .orElse(List.of());
    if (asked.isEmpty()
        || Standing.of(caseFile.frameworks(), caseFile.appointments(), person, now.about())
            .everyCase()
            .isPresent()) {
      return List.of();
    }
    Set<String> declared =
        AccessRecord.of(caseFile.journal()).declared().getOrDefault(person, Set.of());
    return asked.stream()
        .filter(one -> !declared.contains(one.id()))
        .filter(one -> !one.orDealtWith() || !dealtWith(person, caseFile))
        .toList();
  }

  /**
   * The handling of a conflict of interest is in the audit trail, so the person is not asked to
   * declare that there is none.
   */
  private static boolean dealtWith(PersonId person, CaseFile caseFile) {
    return KnownEntry.upTo(Instant.MAX, caseFile.journal()).stream()
        .filter(KnownEntry::stands)
        .anyMatch(k -> k.what() instanceof ConflictEnded it && it.person().equals(person));
  }
}
