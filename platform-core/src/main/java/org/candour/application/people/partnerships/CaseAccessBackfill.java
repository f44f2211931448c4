package org.candour.application.people.partnerships;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.LearningProjector;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseProgress;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ListingRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.TaskRepository;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.application.work.search.Batches;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.tasks.CaseTasks;

/**
 * Backfills case projections from the journals, in small batches of one transaction each. Startup
 * calls it for every partnership, so it loads a policy only once it has found a case to work on.
 */
public record CaseAccessBackfill(Store store, ReferenceDataCache cache, InstantSource clock) {
  private static final int BATCH_SIZE = 50;

  /** Builds the access rows of cases that have none, and returns the number of cases. */
  public int backfillAccess(PartnershipId partnership) {
    int done = 0;
    List<String> before = List.of();
    for (; ; ) {
      List<String> cases =
          store.inTransactionWithRetry(
              tx -> {
                List<String> missing = tx.parties().casesWithoutParties(partnership, BATCH_SIZE);
                rebuild(partnership, missing, tx);
                return missing;
              });
      if (cases.isEmpty() || cases.equals(before)) {
        return done;
      }
      done += cases.size();
      before = cases;
    }
  }

  /** Fills in the subject of cases stored without one, and returns the number of cases. */
  public int backfillSubjects(PartnershipId partnership) {
    int done = 0;
    for (; ; ) {
      int named =
          store.inTransactionWithRetry(
              tx -> {
                List<CaseRow> rows = tx.cases().withoutProjectedSubject(partnership, BATCH_SIZE);
                if (rows.isEmpty()) {
                  return 0;
                }
                Instant now = Clocks.now(clock, partnership, tx);
                PartnershipData data = new PartnershipData(partnership, tx, cache, now);
                for (CaseRow row : rows) {
                  tx.cases()
                      .updateSubject(
                          partnership,
                          row.id(),
                          CaseSubject.of(data.cases().load(row, now).assessment().facts()));
                }
                return rows.size();
              });
      if (named == 0) {
        return done;
      }
      done += named;
    }
  }

  /**
   * Projects the progress and recommendations of cases that an earlier release opened or changed,
   * and returns the number of cases.
   */
  public int backfillProgress(PartnershipId partnership) {
    int done = 0;
    String last = "";
    for (; ; ) {
      String after = last;
      List<CaseRow> batch =
          store.inTransactionWithRetry(tx -> projectProgress(partnership, after, tx));
      if (batch.isEmpty()) {
        return done;
      }
      done += batch.size();
      last = batch.get(batch.size() - 1).id();
    }
  }

  private List<CaseRow> projectProgress(PartnershipId partnership, String after, Store.Tx tx) {
    List<CaseRow> rows =
        tx.repository(ProgressRepository.class).outdated(partnership, after, BATCH_SIZE);
    if (rows.isEmpty()) {
      return rows;
    }
    Instant now = Clocks.now(clock, partnership, tx);
    PartnershipData data = new PartnershipData(partnership, tx, cache, now);
    List<StoredCase> cases = data.cases().inBatches(rows);
    for (int i = 0; i < rows.size(); i++) {
      if (tx.cases().lock(partnership, rows.get(i))) { // otherwise a command has just changed it
        Assessment assessment = Engine.assess(cases.get(i).caseFile(), now, now);
        CaseProgress progress = new DerivedCase(cases.get(i).caseFile(), assessment).progress();
        tx.repository(ProgressRepository.class)
            .replaceReviews(partnership, rows.get(i), progress.reviews());
        tx.repository(TaskRepository.class)
            .replace(partnership, rows.get(i).id(), progress.tasks());
        tx.repository(TaskRepository.class).markCurrent(partnership, rows.get(i).id());
        LearningProjector.backfill(
            tx, partnership, rows.get(i).id(), cases.get(i).caseFile().journal(), assessment);
      }
    }
    return rows;
  }

  /**
   * Projects again the tasks that depend on who is appointed. People join and leave without any
   * change to a case.
   */
  public void refreshTasks(PartnershipId partnership) {
    List<String> ids =
        store.inTransactionWithRetry(
            tx -> tx.repository(TaskRepository.class).dependingOnPeople(partnership));
    for (List<String> batch : Batches.of(ids, BATCH_SIZE)) {
      store.inTransactionWithRetry(tx -> refreshTasks(partnership, batch, tx));
    }
  }

  private List<CaseRow> refreshTasks(PartnershipId partnership, List<String> ids, Store.Tx tx) {
    Instant now = Clocks.now(clock, partnership, tx);
    TaskRepository tasks = tx.repository(TaskRepository.class);
    List<CaseRow> rows = tx.cases().byIds(partnership, ids);
    List<StoredCase> cases =
        new PartnershipData(partnership, tx, cache, now).cases().inBatches(rows);
    for (int i = 0; i < rows.size(); i++) {
      CaseFile caseFile = cases.get(i).caseFile();
      if (tx.cases().lock(partnership, rows.get(i))) { // otherwise a command has just changed it
        tasks.replace(
            partnership,
            rows.get(i).id(),
            new CaseTasks(caseFile, Engine.assess(caseFile, now, now)).all());
      }
    }
    return rows;
  }

  /** Rebuilds outdated summaries, so that the first chart after an upgrade does not have to. */
  public void backfillSummaries(PartnershipId partnership) {
    Optional<String> last = Optional.of("");
    while (last.isPresent()) {
      String after = last.get();
      last =
          store.inTransactionWithRetry(
              tx -> {
                Instant now = Clocks.now(clock, partnership, tx);
                PartnershipData data = new PartnershipData(partnership, tx, cache, now);
                return new SummaryProjector(partnership, tx, data, now)
                    .rebuild(after, BATCH_SIZE).keySet().stream().max(Comparator.naturalOrder());
              });
    }
  }

  /**
   * Projects again the cases that an earlier release wrote last, and those that time has changed.
   */
  public void backfillListings(PartnershipId partnership) {
    String last = "";
    for (; ; ) {
      String after = last;
      List<CaseRow> batch =
          store.inTransactionWithRetry(tx -> projectListings(partnership, after, tx));
      if (batch.size() < BATCH_SIZE) {
        return;
      }
      last = batch.get(batch.size() - 1).id();
    }
  }

  private List<CaseRow> projectListings(PartnershipId partnership, String after, Store.Tx tx) {
    tx.repository(HistoryRepository.class).markPeriods(partnership);
    Instant now = Clocks.now(clock, partnership, tx);
    List<CaseRow> rows =
        tx.repository(ListingRepository.class).outdated(partnership, now, after, BATCH_SIZE);
    if (!rows.isEmpty()) {
      new ServiceEntries(partnership, tx, new PartnershipData(partnership, tx, cache, now), now)
          .refresh(rows);
    }
    return rows;
  }

  void rebuild(PartnershipId partnership, List<String> cases, Store.Tx tx) {
    if (cases.isEmpty()) {
      return;
    }
    Instant now = Clocks.now(clock, partnership, tx);
    PartnershipData data = new PartnershipData(partnership, tx, cache, now);
    for (String id : cases) {
      LoadedCase file = data.cases().load(id, now);
      tx.parties().replace(partnership, id, JournalWriter.project(file.derived()).access());
    }
  }
}
