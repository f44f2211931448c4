package org.candour.casework.closure;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.request.Clocks;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Policies;
import org.candour.casework.store.CaseOpenings;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredPartnership;
import org.candour.engine.Engine;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.tenancy.PartnershipId;

/**
 * Recalculates the deadlines of open cases after their partnership's calendar changes.
 *
 * <p>Each case stores the calendar it was calculated with. The work therefore resumes after any
 * interruption, and also finds cases written concurrently with the old calendar.
 */
@ApplicationScoped
public class ReckonedAgain {
  private static final String LEASE = "reckoned-again";
  private static final int TOGETHER = 200;

  private final Store store;
  private final Policies policies;
  private final InstantSource clock;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected ReckonedAgain() {
    this.store = null;
    this.policies = null;
    this.clock = null;
  }

  @Inject
  public ReckonedAgain(Store store, Policies policies, InstantSource clock) {
    this.store = store;
    this.policies = policies;
    this.clock = clock;
  }

  /**
   * Acquires the lease and returns the open partnerships, or none if another node holds it.
   *
   * @param holder the name of this node
   * @param length the duration of the lease
   */
  public List<PartnershipId> turn(String holder, Duration length) {
    return store.untilDone(
        tx ->
            tx.leases().tryLease(LEASE, holder, length)
                ? tx.partnerships().all().stream().map(StoredPartnership::id).toList()
                : List.of());
  }

  /** Renews the lease. Returns false if another node now holds it. */
  public boolean isHeld(String holder, Duration length) {
    return store.untilDone(tx -> tx.leases().tryLease(LEASE, holder, length));
  }

  /**
   * Returns the ids of the next batch of open cases that were calculated with a different calendar.
   *
   * @param after the last id of the previous batch; empty for the first
   */
  public List<String> next(PartnershipId p, String after) {
    return store.untilDone(
        tx -> {
          PartnershipData data = new PartnershipData(p, tx, policies, Clocks.now(clock, p, tx));
          return tx
              .cases()
              .reckonedOtherwise(p, data.calendar().toString(), after, TOGETHER)
              .stream()
              .map(CaseRow::id)
              .toList();
        });
  }

  /** Recalculates one case. Returns false if it was modified concurrently. */
  public boolean reckon(PartnershipId p, String id) {
    return store.untilDone(
        tx -> {
          Instant now = Clocks.now(clock, p, tx);
          PartnershipData data = new PartnershipData(p, tx, policies, now);
          CaseRow row = tx.cases().byId(p, id).orElseThrow();
          if (!tx.cases().hold(p, row)) {
            return false;
          }
          PartnershipData.Loaded loaded = data.caseFile(row, now);
          CaseFile caseFile = loaded.caseFile();
          Assessment after = loaded.assessment();
          new JournalWriter(p, tx, now)
              .updateCase(
                  id,
                  after,
                  loaded.journal().head(),
                  CaseOpenings.of(Engine.parties(caseFile, after), Engine.access(caseFile)),
                  caseFile.calendar());
          return true;
        });
  }
}
