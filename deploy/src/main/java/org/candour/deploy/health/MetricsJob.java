package org.candour.deploy.health;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.common.store.QueueTotalsRepository;
import org.candour.application.common.store.Store;
import org.candour.deploy.jobs.PeriodicJob;

/**
 * Background job that samples the database's clock and queue sizes every 30 seconds, so that
 * metrics scrapes and the clock check never wait for a query.
 */
@SingletonBean
public class MetricsJob extends PeriodicJob {
  private static final Logger LOG = Logger.getLogger(MetricsJob.class.getName());
  private static final Duration INITIAL_DELAY = Duration.ofSeconds(1);
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** The age at which a sample is considered stale. */
  private static final Duration MAX_SAMPLE_AGE = Duration.ofMinutes(2);

  private final Store store;
  private final EnvironmentChecks checks;

  private volatile Optional<DatabaseSample> last = Optional.empty();

  /**
   * A sample from the database.
   *
   * @param ahead how far its clock is ahead of this host's; negative if behind
   */
  record DatabaseSample(
      Instant at, Duration ahead, Map<String, Long> waiting, Map<String, Long> failed) {}

  @Inject
  public MetricsJob(Store store, EnvironmentChecks checks) {
    super("metrics", INTERVAL, INITIAL_DELAY);
    this.store = store;
    this.checks = checks;
  }

  /** Returns the latest sample, or empty if it is stale because the database is unavailable. */
  Optional<DatabaseSample> last() {
    return last.filter(seen -> seen.at().plus(MAX_SAMPLE_AGE).isAfter(Instant.now()));
  }

  @Override
  public void run() {
    try {
      last = Optional.of(store.inTransaction(MetricsJob::sample));
    } catch (RuntimeException e) {
      LOG.log(
          Level.FINE,
          "Cannot read queue metrics from the database",
          e); // other components log this at a higher level
    }
    checks.check(last().map(DatabaseSample::ahead));
  }

  private static DatabaseSample sample(Store.Tx tx) {
    Instant before = Instant.now();
    Instant instant = tx.repository(LeaseRepository.class).clock();
    Instant now = Instant.now();
    Instant asked = before.plus(Duration.between(before, now).dividedBy(2));
    return new DatabaseSample(
        now,
        Duration.between(asked, instant),
        tx.repository(QueueTotalsRepository.class).waiting(),
        tx.repository(QueueTotalsRepository.class).failed());
  }
}
