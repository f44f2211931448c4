package org.candour.application.files;

import java.util.Optional;
import org.candour.application.store.files.ChunkStore;

/**
 * The operator's file storage settings.
 *
 * @param outside an external store for new files
 * @param largest the maximum file size in bytes
 */
public record FileStorageConfig(
    FileKeys keys, Optional<ChunkStore> outside, Optional<ClamAvClient> scanner, long largest) {
  /** The default maximum file size in bytes. */
  public static final long DEFAULT_MAX_SIZE = 100L * 1024 * 1024;

  /** Returns settings for database storage with no virus scanner. */
  public static FileStorageConfig of(FileKeys keys) {
    return new FileStorageConfig(keys, Optional.empty(), Optional.empty(), DEFAULT_MAX_SIZE);
  }
}
