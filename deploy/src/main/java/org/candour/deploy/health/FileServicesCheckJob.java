package org.candour.deploy.health;

import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import org.candour.application.cases.files.ClamAvClient;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.deploy.jobs.Job;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * Tries the external file store and the virus scanner at start-up and then regularly, so that a
 * wrong secret or limit shows in the metrics before a user meets it. Neither affects readiness,
 * because most of the service works without them.
 */
@SingletonBean
public class FileServicesCheckJob implements Job {
  private static final Logger LOG = Logger.getLogger(FileServicesCheckJob.class.getName());
  private static final PartnershipId FOLDER = new PartnershipId("health-check");
  private static final String STORE = "store";
  private static final String SCANNER = "scanner";

  private final String file = UUID.randomUUID().toString();
  private final Map<String, Boolean> results = new ConcurrentHashMap<>();
  private final FileStorageConfig storage;
  private boolean limitsTried;

  @Inject
  public FileServicesCheckJob(FileStorageConfig storage) {
    this.storage = storage;
  }

  @Override
  public String name() {
    return "file-services";
  }

  @Override
  public Duration interval() {
    return Duration.ofMinutes(10);
  }

  @Override
  public Duration initialDelay() {
    return Duration.ZERO;
  }

  @Override
  public boolean isEnabled() {
    return storage.outside().isPresent() || storage.scanner().isPresent();
  }

  @Override
  public void run() {
    storage.outside().ifPresent(store -> results.put(STORE, works(store)));
    storage.scanner().ifPresent(scanner -> results.put(SCANNER, works(scanner)));
  }

  /** Returns whether each configured service worked when it was last tried. */
  Map<String, Boolean> results() {
    return Map.copyOf(results);
  }

  private boolean works(ChunkStore store) {
    ByteString content = ByteString.utf8(file);
    try {
      store.put(FOLDER, file, 0, content);
      boolean same = store.get(FOLDER, file, 0).equals(content);
      store.remove(FOLDER, file, 0);
      return same;
    } catch (IOException e) {
      LOG.severe("The file store failed its check, so files cannot be attached or opened");
      return false;
    }
  }

  private boolean works(ClamAvClient scanner) {
    ClamAvClient.ScanResult result = scanner.probe(limitsTried ? 1 : storage.largest());
    if (result.tooLarge()) {
      LOG.severe(
          "The virus scanner cannot check a file of the size in candour.files.largest. Raise its"
              + " StreamMaxLength, MaxFileSize and MaxScanSize");
    }
    limitsTried |= result.answered();
    return result.answered();
  }
}
