package org.candour.application.policy.casemigration;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.dryrun.VersionTrial;
import org.candour.proof.ByteString;

/** Executes dry runs in batches of cases. Each batch is committed in its own transaction. */
public record DryRunExecutor(
    Store store, ReferenceDataCache cache, PolicyTextService texts, InstantSource clock) {

  /** Runs the next batch of cases. Returns false if the partnership has no running dry run. */
  public boolean runNextBatch(PartnershipId partnership, int maximum) {
    return store.inTransactionWithRetry(
        tx -> {
          Optional<TrialRow> trial =
              tx.repository(DryRunRepository.class).running(partnership).stream().findFirst();
          trial.ifPresent(
              row ->
                  tx.repository(DryRunRepository.class)
                      .saveProgress(partnership, advanceOrStop(partnership, tx, row, maximum)));
          return trial.isPresent();
        });
  }

  /** Stops the dry run if the policy text is invalid. */
  private TrialRow advanceOrStop(
      PartnershipId partnership, Store.Tx tx, TrialRow trial, int maximum) {
    try {
      return advance(partnership, tx, trial, maximum);
    } catch (IllegalArgumentException doesNotCheck) {
      return trial.advance(TrialRow.State.STOPPED, 0, trial.lastCase(), trial.found());
    }
  }

  private TrialRow advance(PartnershipId partnership, Store.Tx tx, TrialRow trial, int maximum) {
    List<CaseRow> rows = tx.cases().openAfter(partnership, trial.lastCase(), maximum);
    Instant now = Clocks.now(clock, partnership, tx);
    PartnershipData data = new PartnershipData(partnership, tx, cache, now);
    VersionTrial attempt = attempt(partnership, tx, data, texts, trial.policy());
    WorkingCalendar calendar = data.calendar(attempt.to());
    List<TrialFindings.OfCase> found =
        data.cases().inBatches(rows).stream()
            .map(storedCase -> forecastCase(storedCase, attempt, calendar, now))
            .toList();
    return trial.advance(
        rows.size() < maximum ? TrialRow.State.DONE : TrialRow.State.RUNNING,
        rows.size(),
        rows.isEmpty() ? trial.lastCase() : rows.get(rows.size() - 1).id(),
        TrialFindings.read(trial.found()).plus(found).serialise());
  }

  private static TrialFindings.OfCase forecastCase(
      StoredCase storedCase, VersionTrial attempt, WorkingCalendar calendar, Instant now) {
    CaseFile caseFile = storedCase.caseFile().withCalendar(calendar);
    return new TrialFindings.OfCase(
        caseFile.subject().id(), storedCase.reference(), attempt.runOn(caseFile, now));
  }

  /** Treats a published text as its own version, and any other text as a draft. */
  static VersionTrial attempt(
      PartnershipId partnership,
      Store.Tx tx,
      PartnershipData data,
      PolicyTextService texts,
      ByteString text) {
    Optional<Integer> published =
        tx.partnerships().frameworks(partnership).stream()
            .filter(stored -> stored.sha256().equals(text.sha256()))
            .map(StoredFramework::version)
            .findFirst();
    if (published.isPresent()) {
      return VersionTrial.published(data.history(), published.get());
    }
    Framework draft = texts.framework(text);
    return VersionTrial.draft(data.history(), draft);
  }
}
