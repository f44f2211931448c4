package org.candour.casework.moves;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.request.StoredCase;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.trial.TriedVersion;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.time.WorkingCalendar;

/** Executes dry runs in batches of cases. Each batch is committed in its own transaction. */
public record TrialSteps(Store store, Policies policies, PolicyTexts texts, InstantSource clock) {

  /** Runs the next batch of cases. Returns false if the partnership has no running dry run. */
  public boolean next(PartnershipId p, int most) {
    return store.untilDone(
        tx -> {
          Optional<TrialRow> trial = tx.trials().running(p).stream().findFirst();
          trial.ifPresent(row -> tx.trials().goOn(p, furtherOrStopped(p, tx, row, most)));
          return trial.isPresent();
        });
  }

  /** Stops the dry run if the policy text is invalid. */
  private TrialRow furtherOrStopped(PartnershipId p, Store.Tx tx, TrialRow trial, int most) {
    try {
      return further(p, tx, trial, most);
    } catch (IllegalArgumentException doesNotCheck) {
      return trial.further(TrialRow.State.STOPPED, 0, trial.lastCase(), trial.found());
    }
  }

  private TrialRow further(PartnershipId p, Store.Tx tx, TrialRow trial, int most) {
    List<CaseRow> rows = tx.cases().openAfter(p, trial.lastCase(), most);
    Instant now = Clocks.now(clock, p, tx);
    PartnershipData data = new PartnershipData(p, tx, policies, now);
    TriedVersion attempt = attempt(p, tx, data, trial.policy());
    WorkingCalendar calendar = data.calendar(attempt.to());
    List<Found.OfCase> found =
        data.storedCases(rows).stream().map(one -> tried(one, attempt, calendar, now)).toList();
    return trial.further(
        rows.size() < most ? TrialRow.State.DONE : TrialRow.State.RUNNING,
        rows.size(),
        rows.isEmpty() ? trial.lastCase() : rows.get(rows.size() - 1).id(),
        Found.read(trial.found()).and(found).written());
  }

  private static Found.OfCase tried(
      StoredCase one, TriedVersion attempt, WorkingCalendar calendar, Instant now) {
    CaseFile caseFile = one.caseFile().by(calendar);
    return new Found.OfCase(caseFile.subject().id(), one.reference(), attempt.on(caseFile, now));
  }

  /** Treats a published text as its own version, and any other text as a draft. */
  private TriedVersion attempt(PartnershipId p, Store.Tx tx, PartnershipData data, Octets text) {
    Optional<Integer> published =
        tx.partnerships().frameworks(p).stream()
            .filter(stored -> stored.sha256().equals(text.sha256()))
            .map(StoredFramework::version)
            .findFirst();
    if (published.isPresent()) {
      return TriedVersion.published(data.history(), published.get());
    }
    Framework draft = texts.framework(text);
    return TriedVersion.draft(data.history(), draft);
  }
}
