package org.candour.application.records.backfill;

import org.candour.application.common.request.QueryRunner;
import org.candour.domain.tenancy.PartnershipId;

/** Brings what is derived from stored cases up to date. */
public record BackfillService(QueryRunner queries) {
  /**
   * Backfills the access, subject and progress projections of cases that an earlier release wrote,
   * and returns the number of projections built.
   */
  public int backfillCaseProjections(PartnershipId partnership) {
    CaseAccessBackfill backfill = backfill();
    return backfill.backfillAccess(partnership) + backfill.backfillProgress(partnership);
  }

  /** Stores the filters by which searches pass over cases, and returns how many cases it read. */
  public int backfillWords(PartnershipId partnership) {
    return new WordsBackfill(queries.store().withLongTimeout(), queries.cache(), queries.clock())
        .run(partnership);
  }

  /** Records the protections that stored cases lack, and returns how many cases it read. */
  public int backfillProtections(PartnershipId partnership) {
    backfill().backfillListings(partnership); // marks the cases that have a protection to share
    return new ProtectionBackfill(
            queries.store().withLongTimeout(), queries.cache(), queries.clock())
        .run(partnership);
  }

  /**
   * Brings task lists into line with the people who have joined or left, and returns how many cases
   * it read.
   */
  public int refreshTasks(PartnershipId partnership) {
    return backfill().refreshTasks(partnership);
  }

  /**
   * Brings up to date the listings that lists read, and the summaries that charts and reports
   * count.
   */
  public void backfillSummaries(PartnershipId partnership) {
    CaseAccessBackfill backfill = backfill();
    backfill.backfillListings(partnership);
    backfill.backfillSummaries(partnership);
  }

  private CaseAccessBackfill backfill() {
    return new CaseAccessBackfill(
        queries.store().withLongTimeout(), queries.cache(), queries.clock());
  }
}
