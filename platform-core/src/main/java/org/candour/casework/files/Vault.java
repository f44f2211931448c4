package org.candour.casework.files;

import java.util.Optional;
import org.candour.casework.store.files.PieceStore;

/**
 * The operator's file storage settings.
 *
 * @param outside an external store for new files
 * @param largest the maximum file size in bytes
 */
public record Vault(
    FileKeys keys, Optional<PieceStore> outside, Optional<Scanner> scanner, long largest) {
  /** The default maximum file size in bytes. */
  public static final long USUAL = 100L * 1024 * 1024;

  /** Returns settings for database storage with no virus scanner. */
  public static Vault of(FileKeys keys) {
    return new Vault(keys, Optional.empty(), Optional.empty(), USUAL);
  }
}
