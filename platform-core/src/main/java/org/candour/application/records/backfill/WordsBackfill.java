package org.candour.application.records.backfill;

import java.time.InstantSource;
import java.util.List;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Batches;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.CaseWordsRepository;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Stores a filter of the words of each case that has none or has changed, in batches of one
 * transaction each.
 */
record WordsBackfill(Store store, ReferenceDataCache cache, InstantSource clock) {
  private static final int BATCH_SIZE = 20;

  /** Returns how many cases it read. */
  int run(PartnershipId partnership) {
    List<CaseRow> rows =
        store.inTransactionWithRetry(
            tx -> tx.repository(CaseWordsRepository.class).outdated(partnership));
    for (List<CaseRow> batch : Batches.of(rows, BATCH_SIZE)) {
      store.inTransactionWithRetry(
          tx -> {
            new PartnershipData(partnership, tx, cache, Clocks.now(clock, partnership, tx))
                .cases()
                .words()
                .rebuild(batch);
            return batch;
          });
    }
    return rows.size();
  }
}
