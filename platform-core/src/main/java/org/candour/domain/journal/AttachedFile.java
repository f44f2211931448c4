package org.candour.domain.journal;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * The metadata of a file in a journal entry. Its name and content hash are stored as answers of the
 * entry, so that both can be erased.
 *
 * @param type the media type detected from the content, such as {@code application/pdf}; empty if
 *     withheld
 * @param length the size in bytes
 * @param sealed the SHA-256 of the encrypted file as stored, in hex
 * @param replaces the sequence number of the entry with the previous version
 */
@Stored
public record AttachedFile(
    String id, String type, long length, String sealed, Optional<Long> replaces) {
  /** The answer key for the file name. */
  public static final String NAME = "file";

  /** The answer key for the SHA-256 of the file as uploaded, in hex. */
  public static final String HASH = "sha256";

  /** The answer key that marks a file as sent through the public referral form. */
  public static final String FROM_REFERRER = "sent-by-referrer";

  /** Returns a placeholder that reveals only that a file exists. */
  public static AttachedFile withheld() {
    return new AttachedFile("", "", 0, "", Optional.empty());
  }
}
