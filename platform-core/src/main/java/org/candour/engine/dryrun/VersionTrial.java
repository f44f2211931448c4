package org.candour.engine.dryrun;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.casemigration.CaseMigration;
import org.candour.engine.cases.CaseAssessor;

/**
 * Runs a published or draft version against open cases as a dry run. Each case is assessed with the
 * same entry that a real migration would append, so the forecast matches the result.
 *
 * @param frameworks all existing versions, plus the trial version
 * @param to the trial version
 */
public record VersionTrial(FrameworkHistory frameworks, Framework to) {
  private static final Actor NOBODY = new Actor(new PersonId("nobody"), "");

  /** Creates a dry run of a published version. */
  public static VersionTrial published(FrameworkHistory frameworks, int version) {
    return new VersionTrial(frameworks, frameworks.version(version).orElseThrow());
  }

  /**
   * Creates a dry run of a draft. The draft never comes into force, so it applies only through the
   * migration entry.
   */
  public static VersionTrial draft(FrameworkHistory frameworks, Framework draft) {
    int next = frameworks.versions().stream().mapToInt(Framework::version).max().orElse(0) + 1;
    Framework numbered =
        draft.withVersion(next, LocalDate.MAX).withOrganisations(frameworks.organisations());
    List<Framework> all = new ArrayList<>(frameworks.versions());
    all.add(numbered);
    return published(
        new FrameworkHistory(all, frameworks.agencyWideUntil(), List.of(), frameworks.goLive()),
        next);
  }

  /** Returns what the version would change for this case now. */
  public CaseTrialResult runOn(CaseFile caseFile, Instant now) {
    CaseFile knowing =
        new CaseFile(
            caseFile.subject(),
            caseFile.journal(),
            frameworks,
            caseFile.calendar(),
            caseFile.appointments());
    Assessment before = new CaseAssessor(knowing, now, now).assessStatusOnly();
    CaseMigration migration = new CaseMigration(knowing, before, to);
    if (migration.isUnnecessary()) {
      return new CaseTrialResult(true, List.of(), List.of());
    }
    List<Reason> against = migration.blockingReasons();
    List<CaseDifference> differences = new ArrayList<>(new LostQuorums(knowing, before, to).all());
    if (against.isEmpty()) {
      Assessment after =
          new CaseAssessor(knowing.plus(entry(migration, now)), now, now).assessStatusOnly();
      differences.addAll(new AssessmentDiffer(before, after, frameworks, to).all());
    }
    return new CaseTrialResult(false, against, differences);
  }

  private JournalEntry entry(CaseMigration migration, Instant now) {
    CaseFile caseFile = migration.caseFile();
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(now),
            now,
            NOBODY,
            EntryBasis.ACT,
            to.version(),
            caseFile.calendar().version());
    return new JournalEntry(
        caseFile.subject(),
        caseFile.journal().size() + 1L,
        metadata,
        migration.entry(),
        Verdict.plain());
  }
}
