package org.candour.deploy.files;

import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.deploy.jobs.PeriodicJob;
import org.candour.persistence.backup.BucketMark;

/** Renews the {@link BucketMark}, from which a restore knows that the bucket is in use. */
@SingletonBean
public class BucketMarkJob extends PeriodicJob {
  private final FileStorageConfig storage;

  @Inject
  public BucketMarkJob(FileStorageConfig storage) {
    super("bucket-mark", BucketMark.RENEWAL, Duration.ZERO);
    this.storage = storage;
  }

  @Override
  public boolean isEnabled() {
    return storage.outside().isPresent();
  }

  @Override
  public void run() {
    try {
      BucketMark.renew(storage.outside().orElseThrow(), Instant.now());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
