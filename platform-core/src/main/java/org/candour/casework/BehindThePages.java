package org.candour.casework;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.candour.casework.moves.TrialSteps;
import org.candour.casework.request.Policies;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredPartnership;
import org.candour.tenancy.PartnershipId;

/**
 * Runs user-initiated work in the background: policy dry runs and case migrations.
 *
 * <p>Work is done in batches, by one node at a time. Each batch is committed, so any node can
 * resume from there.
 */
@ApplicationScoped
public class BehindThePages {
  /** Batch sizes, in cases, for dry runs and for case migrations. */
  private static final int TRIED = 500;

  private static final int MOVED = 25;

  /** How long before another node takes over if this one stops part-way. */
  private static final Duration LEASE = Duration.ofSeconds(30);

  private final Casework casework;
  private final Store store;
  private final TrialSteps trials;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected BehindThePages() {
    this.casework = null;
    this.store = null;
    this.trials = null;
  }

  @Inject
  public BehindThePages(
      Casework casework, Store store, Policies policies, PolicyTexts texts, InstantSource clock) {
    this.casework = casework;
    this.store = store;
    this.trials = new TrialSteps(store, policies, texts, clock);
  }

  /** Returns the partnerships in which work was started on this node since the last call. */
  public Set<PartnershipId> begun() {
    return casework.errands().take();
  }

  /** Returns every partnership, to pick up work left by another node or before a restart. */
  public List<PartnershipId> everywhere() {
    return store.untilDone(
        tx -> tx.partnerships().all().stream().map(StoredPartnership::id).toList());
  }

  /**
   * Runs the next batch for a partnership.
   *
   * @param node the name of this node
   * @return whether this node has more work to do for the partnership
   */
  public boolean next(PartnershipId partnership, String node) {
    String lease = "behind-" + partnership.value();
    boolean ours = store.untilDone(tx -> tx.leases().tryLease(lease, node, LEASE));
    boolean left =
        ours && (trials.next(partnership, TRIED) || casework.moves().next(partnership, MOVED));
    if (ours && !left) {
      store.untilDone(tx -> tx.leases().tryLease(lease, node, Duration.ZERO));
    }
    return left;
  }
}
