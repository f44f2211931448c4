package org.candour.application.common.journal;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.Store;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;

/**
 * Refuses entries and policies that an earlier release cannot read, or would miscount, while one of
 * its nodes is serving. A node shows that it is serving by taking its release's lease at every
 * readiness probe. An operator may skip a release, so each earlier lease is still checked.
 */
public final class RollingUpgrade {
  public static final String READINESS_LEASE = "ready-3";

  /** The lease of release 1.0.0. */
  public static final String PREVIOUS_READINESS_LEASE = "ready-2";

  /** The lease of every release before 1.0.0. */
  public static final String OLDEST_READINESS_LEASE = "ready";

  /** The kinds of entry that this release adds. */
  public static final Set<Class<? extends JournalEvent>> NEW_EVENTS =
      Set.of(
          ReviewEvent.CasePassedOn.class,
          DelayEvent.DelayStarted.class,
          DelayEvent.DelayReviewed.class,
          DelayEvent.DelayEnded.class,
          FurtherReferralEvent.ReferralAdded.class,
          FurtherReferralEvent.PersonReferred.class,
          FurtherReferralEvent.FactsReferred.class,
          PublicReferralEvent.PublicReferralRedacted.class,
          PublicReferralEvent.ReferralConflictRecorded.class,
          ReportEvent.ReportTextChecked.class,
          ProtectionEvent.ProtectionsRecorded.class);

  private static final Duration LONGEST_PROBE_INTERVAL = Duration.ofMinutes(1);

  private static final Reason UPGRADING =
      Reason.integrity("upgrade", "This cannot be recorded while the service is being upgraded.")
          .withRemedy("Try again in a few minutes.");

  private RollingUpgrade() {}

  static void requireReadable(JournalEntry entry, Store.Tx tx) {
    boolean isNew = NEW_EVENTS.contains(entry.event().getClass()) || answersInReport(entry.event());
    if (isNew) {
      requireStopped(PREVIOUS_READINESS_LEASE, tx);
    }
    if (isNew || Version1Additions.areUsedBy(entry)) {
      requireStopped(OLDEST_READINESS_LEASE, tx);
    }
  }

  /** Refuses a policy while a node that cannot parse it is serving. */
  public static void requireReadable(Framework policy, Store.Tx tx) {
    if (refusal(policy, tx).isPresent()) {
      throw RollbackException.refused(UPGRADING);
    }
  }

  /** Returns why a policy cannot be stored yet, if a node that cannot parse it is serving. */
  public static Optional<Reason> refusal(Framework policy, Store.Tx tx) {
    boolean isNew = policy.edition().usesNewLanguage();
    boolean waits =
        (isNew && isServing(PREVIOUS_READINESS_LEASE, tx))
            || ((isNew || Version1Additions.areUsedBy(policy))
                && isServing(OLDEST_READINESS_LEASE, tx));
    return waits ? Optional.of(UPGRADING) : Optional.empty();
  }

  /** Whether {@link #NEW_EVENTS} would be refused now. */
  public static boolean isUnderWay(Store.Tx tx) {
    return isServing(PREVIOUS_READINESS_LEASE, tx) || isServing(OLDEST_READINESS_LEASE, tx);
  }

  private static void requireStopped(String lease, Store.Tx tx) {
    if (isServing(lease, tx)) {
      throw RollbackException.refused(UPGRADING);
    }
  }

  /** A probe from before this node started may have come from the process that it replaced. */
  private static boolean isServing(String lease, Store.Tx tx) {
    long millis =
        Math.min(
            ManagementFactory.getRuntimeMXBean().getUptime(), LONGEST_PROBE_INTERVAL.toMillis());
    return tx.repository(LeaseRepository.class).wasHeldWithin(lease, Duration.ofMillis(millis));
  }

  /** Release 1.0.0 would print the report without these answers. */
  private static boolean answersInReport(JournalEvent event) {
    return event instanceof ReportEvent.ReportSectionSaved
        && event.answers().keySet().stream()
            .anyMatch(
                key ->
                    key.startsWith(ReportEvent.ReportSectionSaved.ANSWER)
                        || key.startsWith(ReportEvent.ReportSectionSaved.RECOMMENDATION));
  }
}
