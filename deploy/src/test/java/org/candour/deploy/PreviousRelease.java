package org.candour.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.journal.RollingUpgrade;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;

/** Test fixture: a node of an earlier release, as its readiness probes show it. */
public record PreviousRelease(Store store, String lease) {
  /** A node of release 1.0.0, the oldest that can serve beside this one. */
  public PreviousRelease(Store store) {
    this(store, RollingUpgrade.RELEASE_1_0_LEASE);
  }

  /** Checks that a command is refused while the node serves, then stops the node. */
  public void assertBlocks(Callable<Outcome<?>> command) throws Exception {
    wasProbed(Duration.ZERO);
    try {
      assertThat(command.call())
          .isInstanceOf(Outcome.Refused.class)
          .asString()
          .contains("being upgraded");
    } finally {
      wasProbed(Duration.ofMinutes(2));
    }
  }

  public void wasProbed(Duration ago) {
    store.inTransactionWithRetry(
        tx -> tx.repository(LeaseRepository.class).tryLease(lease, "old", ago.negated()));
  }
}
