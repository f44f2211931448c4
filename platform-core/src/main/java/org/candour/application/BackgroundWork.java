package org.candour.application;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.PendingWorkRepository;
import org.candour.application.common.store.Store;
import org.candour.application.policy.casemigration.BackgroundWorkTrigger;
import org.candour.application.policy.casemigration.CaseMigrationService;
import org.candour.application.policy.casemigration.DryRunExecutor;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Runs user-initiated work in the background: policy dry runs and case migrations.
 *
 * <p>Work is done in batches, by one node at a time. Each batch is committed, so any node can
 * resume from there.
 */
@SingletonBean
public class BackgroundWork {
  /** Batch sizes, in cases, for dry runs and for case migrations. */
  private static final int TRIAL_BATCH_SIZE = 500;

  private static final int MIGRATION_BATCH_SIZE = 25;

  /** How long before another node takes over if this one stops part-way. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  private final BackgroundWorkTrigger trigger;
  private final CaseMigrationService migrations;
  private final Store store;
  private final DryRunExecutor trials;

  @Inject
  public BackgroundWork(
      BackgroundWorkTrigger trigger,
      CaseMigrationService migrations,
      Store store,
      ReferenceDataCache cache,
      PolicyTextService texts,
      InstantSource clock) {
    this.trigger = trigger;
    this.migrations = migrations;
    this.store = store;
    this.trials = new DryRunExecutor(store, cache, texts, clock);
  }

  /** Returns the partnerships in which work was started on this node since the last call. */
  public Set<PartnershipId> takeTriggered() {
    return trigger.take();
  }

  /**
   * Returns the partnerships with work, which may have been left by another node or before a
   * restart.
   */
  public List<PartnershipId> partnershipsWithWork() {
    return store.inTransactionWithRetry(
        tx ->
            tx.repository(PendingWorkRepository.class)
                .partnershipsWith(PendingWorkRepository.Work.POLICY_CHANGES));
  }

  /**
   * Runs the next batch for a partnership.
   *
   * @param node the name of this node
   * @return whether this node has more work to do for the partnership
   */
  public boolean runNextBatch(PartnershipId partnership, String node) {
    String lease = "behind-" + partnership.value();
    boolean leaseAcquired =
        store.inTransactionWithRetry(
            tx -> tx.repository(LeaseRepository.class).tryLease(lease, node, LEASE));
    boolean moreWork =
        leaseAcquired
            && (trials.runNextBatch(partnership, TRIAL_BATCH_SIZE)
                || migrations.migrateNextBatch(partnership, MIGRATION_BATCH_SIZE));
    if (leaseAcquired && !moreWork) {
      store.inTransactionWithRetry(
          tx -> tx.repository(LeaseRepository.class).tryLease(lease, node, Duration.ZERO));
    }
    return moreWork;
  }
}
