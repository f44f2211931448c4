package org.candour.engine.trial;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.body.Actor;
import org.candour.engine.cases.Assessor;
import org.candour.engine.moving.Moving;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Basis;
import org.candour.journal.Entry;
import org.candour.journal.Stamp;
import org.candour.journal.Verdict;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.At;

/**
 * Runs a published or draft version against open cases as a dry run. Each case is assessed with the
 * same entry that a real migration would append, so the forecast matches the result.
 *
 * @param frameworks all existing versions, plus the trial version
 * @param to the trial version
 */
public record TriedVersion(History frameworks, Framework to) {
  private static final Actor NOBODY = new Actor(new PersonId("nobody"), "");

  /** Creates a dry run of a published version. */
  public static TriedVersion published(History frameworks, int version) {
    return new TriedVersion(frameworks, frameworks.version(version).orElseThrow());
  }

  /**
   * Creates a dry run of a draft. The draft never comes into force, so it applies only through the
   * migration entry.
   */
  public static TriedVersion draft(History frameworks, Framework draft) {
    int next = frameworks.versions().stream().mapToInt(Framework::version).max().orElse(0) + 1;
    Framework numbered = draft.as(next, LocalDate.MAX);
    List<Framework> all = new ArrayList<>(frameworks.versions());
    all.add(numbered);
    return new TriedVersion(new History(all, frameworks.everybodyUntil()), numbered);
  }

  /** Returns what the version would change for this case now. */
  public CaseTried on(CaseFile caseFile, Instant now) {
    CaseFile knowing =
        new CaseFile(
            caseFile.subject(),
            caseFile.journal(),
            frameworks,
            caseFile.calendar(),
            caseFile.appointments());
    Assessment before = new Assessor(knowing, now, now).standing();
    Moving moving = new Moving(knowing, before, to);
    if (moving.isNone()) {
      return new CaseTried(true, List.of(), List.of());
    }
    List<Reason> against = moving.against();
    return against.isEmpty()
        ? new CaseTried(
            false,
            List.of(),
            new Differences(
                    before, new Assessor(knowing.plus(entry(moving, now)), now, now).standing())
                .all())
        : new CaseTried(false, against, List.of());
  }

  private Entry entry(Moving moving, Instant now) {
    CaseFile caseFile = moving.caseFile();
    Stamp stamp =
        new Stamp(new At(now), now, NOBODY, Basis.ACT, to.version(), caseFile.calendar().version());
    return new Entry(
        caseFile.subject(), caseFile.journal().size() + 1L, stamp, moving.entry(), Verdict.plain());
  }
}
