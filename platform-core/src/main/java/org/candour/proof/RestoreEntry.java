package org.candour.proof;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A partnership journal's record of the signed tree heads lost in a database restore.
 *
 * <p>It is accepted only if a head signed after the last surviving one covers it, so an attacker
 * without the signing key cannot disguise removed heads as a restore.
 *
 * @param backup when the backup was made
 * @param kept the counter of the last head in the backup
 * @param lost the counter of the last head not in the backup; 0 if none was known at the restore
 * @param hash that head's hash
 */
record RestoreEntry(Instant backup, long kept, long lost, String hash) {
  static final String KIND = "database-restored";

  /** Reads an entry, if it records a restore. */
  static Optional<RestoreEntry> of(ParsedEntry parsedEntry) {
    MinimalJsonParser.Node event = parsedEntry.event();
    return parsedEntry.kind().equals(KIND)
        ? Optional.of(
            new RestoreEntry(
                Instant.parse(event.text("backup")),
                Long.parseLong(event.text("kept")),
                Long.parseLong(event.text("lost")),
                event.text("hash")))
        : Optional.empty();
  }

  /** Returns whether the first head that covers the entry was signed after the restore. */
  boolean isSignedAfterRestore(long sequence, List<StampedLeaf> leaves) {
    return leaves.stream()
        .filter(stampedLeaf -> stampedLeaf.leaf().sequence() >= sequence)
        .findFirst()
        .map(stampedLeaf -> stampedLeaf.counter() > kept)
        .orElse(false);
  }

  /**
   * Returns whether this restore accounts for the lost heads. If the external copy ends before the
   * last lost head, the hash cannot be compared.
   */
  boolean explains(ExternalHeadStore.LostHeads heads) {
    long newest = heads.newest().head().counter();
    return kept == heads.kept()
        && (lost == 0
            || newest < lost
            || (newest == lost && heads.newest().head().hash().hex().equals(hash)));
  }

  /** Describes the restore for the verification report. */
  String describe(ExternalHeadStore.LostHeads heads) {
    long last = Math.max(lost, heads.newest().head().counter());
    return "The database was restored from a backup of "
        + VerificationText.timestamp(backup)
        + ". "
        + (last == kept + 1
            ? "Signed head " + last + " was lost with what it held."
            : "Signed heads " + (kept + 1) + " to " + last + " were lost with what they held.");
  }
}
