package org.candour.deploy.jobs;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.application.cdi.SingletonBean;
import org.candour.deploy.demo.DemoHistory;
import org.candour.deploy.demo.DemoReports;
import org.candour.deploy.demo.DemoSeeder;
import org.candour.deploy.demo.DemoSignInProvider;
import org.jspecify.annotations.Nullable;

/**
 * Adds the history of a new demo once its first page has been served, so as not to delay that page.
 */
@SingletonBean
public class DemoHistoryJob implements Job {
  private static final Logger LOG = Logger.getLogger(DemoHistoryJob.class.getName());

  private final DemoHistory history;
  private final DemoReports reports;
  private final DemoSeeder seeder;
  private final DemoSignInProvider signIns;
  private final AtomicBoolean pending = new AtomicBoolean();

  @Resource @Nullable ManagedThreadFactory threads;

  @Inject
  public DemoHistoryJob(
      DemoHistory history, DemoReports reports, DemoSeeder seeder, DemoSignInProvider signIns) {
    this.seeder = seeder;
    this.history = history;
    this.reports = reports;
    this.signIns = signIns;
  }

  /** Call this at the demo's first start, before the jobs are scheduled. */
  void request() {
    pending.set(true);
    LOG.info("The demo's history will be added in the background");
  }

  @Override
  public String name() {
    return "demo-history";
  }

  @Override
  public Duration interval() {
    return Duration.ofSeconds(1);
  }

  @Override
  public boolean isEnabled() {
    return pending.get();
  }

  @Override
  public void run() {
    if (signIns.hasServedFirstPage() && pending.getAndSet(false)) {
      Objects.requireNonNull(threads).newThread(this::seed).start();
    }
  }

  private void seed() {
    try {
      seeder.addAudits().forEach(why -> LOG.warning(() -> "A demo audit stopped early: " + why));
      history.seed();
      seeder.addLearning().forEach(why -> LOG.warning(() -> "A demo script stopped early: " + why));
      reports.seed();
      LOG.info("The demo's history has been added");
    } catch (RuntimeException e) {
      LOG.log(Level.WARNING, "The demo's history could not be added", e);
    }
  }
}
