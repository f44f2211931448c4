package org.candour.application.common.request;

import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A cache that can be told that a test has bypassed the journal. Otherwise a service that already
 * holds it would take a person whom the test has just appointed for a stranger.
 */
public final class ExpiringCache extends ReferenceDataCache {
  private volatile boolean expired;

  public ExpiringCache(PolicyTextService texts) {
    super(texts);
  }

  /** Makes every later request read the reference data from the database. */
  public void expire() {
    expired = true;
  }

  @Override
  Optional<ReferenceData> referenceData(PartnershipId partnership, Store.Tx tx, Instant now) {
    return super.referenceData(partnership, tx, now)
        .map(cached -> expired ? uncached(partnership, tx, now) : cached);
  }
}
