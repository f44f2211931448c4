package org.candour.application.meetings;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.request.Clocks;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Rebuilds the deadline rows of recurring meetings and duties, using the same code as the write
 * path.
 *
 * <p>The passing of time writes no entries. It can only make something due or missed.
 */
@SingletonBean
public class RecurringDutyProjector {
  private static final String LEASE = "coming-round";

  private final Store store;
  private final ReferenceDataCache cache;
  private final InstantSource clock;

  @Inject
  public RecurringDutyProjector(Store store, ReferenceDataCache cache, InstantSource clock) {
    this.store = store.withLongTimeout();
    this.cache = cache;
    this.clock = clock;
  }

  /**
   * Acquires the lease and returns every partnership's activity, or none if another node holds it.
   *
   * @param holder the name of this node
   * @param length the duration of the lease
   */
  public List<PartnershipActivity> acquirePartnerships(String holder, Duration length) {
    return store.inTransactionWithRetry(
        tx ->
            tx.repository(LeaseRepository.class).tryLease(LEASE, holder, length)
                ? tx.repository(PendingWorkRepository.class).activity()
                : List.of());
  }

  /** Rebuilds the deadline rows of every body in an open partnership. */
  public void rebuild(PartnershipId partnership) {
    store.inTransactionWithRetry(
        tx -> {
          Instant now = Clocks.now(clock, partnership, tx);
          new RecurringDutyCalculator(
                  partnership, tx, new PartnershipData(partnership, tx, cache, now), now)
              .rebuildAll();
          return partnership;
        });
  }
}
