package org.candour.application.cases.files;

import java.util.Optional;
import org.candour.application.common.store.files.ChunkStore;
import org.candour.document.write.convert.OfficeConverter;

/**
 * The operator's file storage settings.
 *
 * @param outside an external store for new files
 * @param largest the maximum file size in bytes
 * @param converter converts Office files for packs
 */
public record FileStorageConfig(
    FileKeys keys,
    Optional<ChunkStore> outside,
    Optional<ClamAvClient> scanner,
    long largest,
    Optional<OfficeConverter> converter) {
  /** The default maximum file size in bytes. */
  public static final long DEFAULT_MAX_SIZE = 100L * 1024 * 1024;

  /** Creates settings without a converter. */
  public FileStorageConfig(
      FileKeys keys, Optional<ChunkStore> outside, Optional<ClamAvClient> scanner, long largest) {
    this(keys, outside, scanner, largest, Optional.empty());
  }

  /** Returns settings for database storage with no virus scanner. */
  public static FileStorageConfig of(FileKeys keys) {
    return new FileStorageConfig(keys, Optional.empty(), Optional.empty(), DEFAULT_MAX_SIZE);
  }
}
