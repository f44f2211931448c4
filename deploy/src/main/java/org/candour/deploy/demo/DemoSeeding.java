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
import org.candour.application.common.store.WriteConflictException;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * Seeds the demo's missing partnerships in the background, so that its first page need not wait.
 * They are written one at a time, because two long transactions could block each other.
 */
@SingletonBean
public class DemoSeeding {
  private static final Logger LOG = Logger.getLogger(DemoSeeding.class.getName());
  private static final String WORKER = "demo-seeding";
  private static final int MAX_ATTEMPTS = 3;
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
      queue.await(partnership -> true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void seed(Path marker) {
    try {
      for (Optional<PartnershipId> next = queue.next(); next.isPresent(); next = queue.next()) {
        writeWithRetry(next.get())
            .forEach(why -> LOG.warning(() -> "A demo script stopped early: " + why));
        queue.remove(next.get());
      }
      Files.deleteIfExists(marker);
      packs.run(WORKER, true);
      LOG.info("The demo has been seeded");
    } catch (IOException | RuntimeException | Error e) {
      if (Thread.currentThread().isInterrupted()) {
        LOG.info("Seeding the demo will continue at the next start");
      } else {
        LOG.log(Level.SEVERE, "The demo could not be seeded. Restart it to try again", e);
        queue.set(List.of());
      }
    }
  }

  /** The store's own retries end sooner than one attempt takes. */
  private List<String> writeWithRetry(PartnershipId partnership) {
    for (int left = MAX_ATTEMPTS; left > 1; left--) {
      try {
        return writer.write(partnership);
      } catch (WriteConflictException e) {
        LOG.log(Level.INFO, e, () -> "Write conflict while seeding " + partnership + "; retrying");
      }
    }
    return writer.write(partnership);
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
