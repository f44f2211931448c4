package org.candour.deploy.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.PartnershipActivity;
import org.candour.domain.tenancy.PartnershipId;

/**
 * A job that visits each partnership in turn, after it has changed or when its time has come.
 * {@link SweepRunner} decides which are due, and records the visits.
 *
 * <p>A change is a new journal entry, calendar or policy, a closing or reopening, or a move of a
 * sandbox's clock. Changes are found in the database, so those of an earlier release count too.
 */
public abstract class SweepJob implements Job {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final SweepRunner runner;

  protected SweepJob(SweepRunner runner) {
    this.runner = runner;
  }

  /** Returns how often a partnership is visited while it keeps changing, or its visits fail. */
  protected abstract Duration visitInterval();

  /**
   * Does the work for one partnership, which must be idempotent.
   *
   * @return when to visit again even if nothing changes
   */
  protected abstract Instant visit(PartnershipActivity activity, Instant now);

  /** Returns the partnerships with a change that their activity does not show. */
  protected List<PartnershipId> otherChanges(Instant now) {
    return List.of();
  }

  @Override
  public final Duration interval() {
    return INTERVAL;
  }

  @Override
  public final void run() {
    runner.run(this);
  }
}
