package org.candour.application.cases.files;

import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.files.FileRow;
import org.candour.document.worker.ReadAttempts;
import org.candour.domain.tenancy.PartnershipId;

/** Keeps the attempts to read a file in its row, where they outlast a restart. */
record StoredReadAttempts(Store store, PartnershipId partnership, String file)
    implements ReadAttempts {
  @Override
  public boolean begin() {
    return store.inTransactionWithRetry(
        tx -> tx.repository(FileRepository.class).beginRead(partnership, file));
  }

  @Override
  public void withdraw() {
    add(-1);
  }

  @Override
  public void giveUp() {
    add(FileRow.MAX_FAILED_READS);
  }

  private void add(int failures) {
    store.inTransactionWithRetry(
        tx -> tx.repository(FileRepository.class).addFailedReads(partnership, file, failures));
  }
}
