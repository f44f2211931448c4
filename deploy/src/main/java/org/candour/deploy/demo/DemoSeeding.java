package org.candour.deploy.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.DatabaseUnavailableException;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * Seeds the demo's missing partnerships in the background, so that its first page need not wait.
 * They are written one at a time, because two long transactions could block each other. If the
 * database dies, seeding waits for its restart and writes the unfinished partnership again.
 */
@SingletonBean
public class DemoSeeding {
  private static final Logger LOG = Logger.getLogger(DemoSeeding.class.getName());
  private static final String WORKER = "demo-seeding";
  private static final int MAX_ATTEMPTS = 3;
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final PartnershipProvisioner provisioner;
  private final DemoPartnershipWriter writer;
  private final DemoSeedingQueue queue;
  private final PackPdfGenerator packs;
  private volatile @Nullable Thread worker;

  @Inject
  public DemoSeeding(
      PartnershipProvisioner provisioner,
      DemoPartnershipWriter writer,
      DemoSeedingQueue queue,
      PackPdfGenerator packs) {
    this.provisioner = provisioner;
    this.writer = writer;
    this.queue = queue;
    this.packs = packs;
  }

  /**
   * Starts seeding. Only a new demo gets the fictional partnerships, so a file in the data
   * directory marks it as new until it is complete.
   */
  public void start(Path home) {
    Path marker = home.resolve("demo-incomplete");
    List<PartnershipId> existing = provisioner.all();
    if (existing.isEmpty()) {
      try {
        Files.writeString(marker, "");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    boolean isNew = Files.exists(marker);
    Stream<DemoUser> users = isNew ? DemoUser.everyone() : DemoUser.all().stream();
    queue.set(DemoUser.partnerships(users.filter(user -> !existing.contains(user.partnership()))));
    if (isNew || !queue.pending().isEmpty()) {
      LOG.info("The demo is being seeded in the background");
      // not a managed thread, which the server refuses while it is deploying the application
      Thread thread = new Thread(() -> seed(marker), WORKER);
      thread.setDaemon(true);
      worker = thread;
      thread.start();
    }
  }

  /** Waits until no partnership is being seeded. */
  public void awaitAll() {
    try {
      queue.awaitAll();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Whether partnerships or their packs are still being written. */
  boolean isRunning() {
    Thread thread = worker;
    return thread != null && thread.isAlive();
  }

  private void seed(Path marker) {
    try {
      for (Optional<PartnershipId> next = queue.next(); next.isPresent(); next = queue.next()) {
        PartnershipId partnership = next.get();
        runWithRetry(() -> write(partnership));
        queue.remove(partnership);
      }
      Files.deleteIfExists(marker);
      runWithRetry(() -> packs.run(WORKER, true));
      LOG.info("The demo has been seeded");
    } catch (InterruptedException e) {
      LOG.info("Seeding the demo will continue at the next start");
    } catch (IOException | RuntimeException | Error e) {
      LOG.log(Level.SEVERE, "The demo could not be seeded. Restart it to try again", e);
      queue.set(List.of());
    }
  }

  private void write(PartnershipId partnership) {
    writer
        .write(partnership)
        .forEach(why -> LOG.warning(() -> "A demo script stopped early: " + why));
  }

  /**
   * Retries for as long as the database is away, because the store's own retries end sooner than
   * one attempt takes. Any other failure is retried a few times: it may be a write conflict, or the
   * first sign of a database that is shutting down.
   */
  private void runWithRetry(Runnable step) throws InterruptedException {
    int failures = 0;
    while (true) {
      try {
        step.run();
        return;
      } catch (RuntimeException e) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        if (e instanceof DatabaseUnavailableException) {
          failures = 0;
          awaitDatabase();
        } else if (++failures < MAX_ATTEMPTS) {
          LOG.log(Level.INFO, "A step of seeding the demo failed; retrying", e);
        } else {
          throw e;
        }
      }
    }
  }

  private void awaitDatabase() throws InterruptedException {
    LOG.warning("The database is unavailable. Seeding the demo will continue when it is back");
    queue.setStalled(true);
    try {
      do {
        Thread.sleep(PROBE_INTERVAL.toMillis());
      } while (!isDatabaseAvailable());
    } finally {
      queue.setStalled(false);
    }
  }

  private boolean isDatabaseAvailable() {
    try {
      provisioner.all();
      return true;
    } catch (RuntimeException e) {
      LOG.log(Level.FINE, "The database is still unavailable", e);
      return false;
    }
  }

  /** Rolls back the partnership that is being written. */
  void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object application)
      throws InterruptedException {
    Thread thread = worker;
    if (thread != null) {
      // a pack that is being built is left to finish, so that it is not recorded as failed
      if (!queue.pending().isEmpty()) {
        thread.interrupt();
      }
      thread.join(STOP_TIMEOUT.toMillis());
    }
  }
}
