package org.candour.deploy.health;

import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.deploy.check.CheckResult;
import org.candour.deploy.jobs.PeriodicJob;

/**
 * Tries the external file store and the virus scanner at start-up and then regularly, so that a
 * wrong secret or limit shows in the metrics before a user meets it. Neither affects readiness,
 * because most of the service works without them.
 */
@SingletonBean
public class FileServicesCheckJob extends PeriodicJob {
  private static final Logger LOG = Logger.getLogger(FileServicesCheckJob.class.getName());
  private static final String STORE = "store";
  private static final String SCANNER = "scanner";

  private final Map<String, Boolean> results = new ConcurrentHashMap<>();
  private final FileStorageConfig storage;
  private boolean limitsTried;

  @Inject
  public FileServicesCheckJob(FileStorageConfig storage) {
    super("file-services", Duration.ofMinutes(10), Duration.ZERO);
    this.storage = storage;
  }

  @Override
  public boolean isEnabled() {
    return storage.outside().isPresent() || storage.scanner().isPresent();
  }

  @Override
  public void run() {
    storage.outside().ifPresent(store -> passed(STORE, FileServiceChecks.store(store)));
    long size = limitsTried ? 1 : storage.largest();
    storage
        .scanner()
        .ifPresent(
            scanner -> limitsTried |= passed(SCANNER, FileServiceChecks.scanner(scanner, size)));
  }

  /** Returns whether each configured service worked when it was last tried. */
  Map<String, Boolean> results() {
    return Map.copyOf(results);
  }

  private boolean passed(String part, CheckResult result) {
    results.put(part, !result.failed());
    if (result.failed()) {
      LOG.severe(() -> "The file " + part + " failed its check. " + result.message());
    }
    return !result.failed();
  }
}
