package org.candour.engine.access;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.engine.access.Parties.Party;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.participants.CaseParticipants;

/**
 * Preserves access granted under the legacy rule that gave everyone at an involved agency access to
 * a case.
 *
 * <p>People who had such access when the rule ended retain it while they remain at that agency. It
 * covers only the people and agency involvements of that time.
 */
record LegacyAgencyAccess(CaseFile caseFile) {

  /** Returns when the legacy rule ended in a partnership, or empty if it never applied. */
  static Optional<Instant> until(FrameworkHistory frameworks) {
    return frameworks.agencyWideUntil();
  }

  Stream<Party> all() {
    return until(caseFile.frameworks())
        .filter(this::existedAt)
        .map(
            then -> new CaseParticipants(caseFile, new CaseAssessor(caseFile, then, then).assess()))
        .map(
            participants ->
                participants.agencies().entrySet().stream()
                    .map(
                        involvement ->
                            new Party(
                                Parties.agency(involvement.getKey()),
                                involvement.getValue().get(0).describe(involvement.getKey()),
                                Optional.empty())))
        .orElse(Stream.empty());
  }

  private boolean existedAt(Instant then) {
    return !caseFile.journal().isEmpty()
        && !caseFile.journal().get(0).metadata().recorded().isAfter(then);
  }
}
