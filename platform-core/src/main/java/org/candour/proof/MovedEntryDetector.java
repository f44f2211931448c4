package org.candour.proof;

import java.util.List;
import java.util.Optional;

/**
 * Works out where an invalid entry came from. A moved or swapped entry still matches its hash at
 * its original sequence number.
 */
record MovedEntryDetector(String partnership, JournalIdentity journal, List<AuditEntryRow> all) {

  /** Returns a more specific violation if the entry came from another position. */
  Optional<IntegrityViolation> explain(IntegrityViolation violation) {
    if (violation.kind() == IntegrityViolation.Kind.REWRITTEN) {
      return firstBrokenLink().flatMap(this::explain);
    }
    return row(violation.sequence())
        .flatMap(
            row -> findOriginalPosition(row, violation).or(() -> findContentOwner(row, violation)));
  }

  /** Finds the first broken link, which is more informative than a mismatch with a signed head. */
  private Optional<IntegrityViolation> firstBrokenLink() {
    ByteString previous = Sha256.START;
    for (AuditEntryRow row : all) {
      if (!row.previous().equals(previous)) {
        return Optional.of(journal.violation(IntegrityViolation.Kind.UNLINKED, row.sequence(), ""));
      }
      previous = row.hash();
    }
    return Optional.empty();
  }

  private Optional<AuditEntryRow> row(long sequence) {
    return all.stream().filter(row -> row.sequence() == sequence).findFirst();
  }

  private Optional<IntegrityViolation> findOriginalPosition(
      AuditEntryRow row, IntegrityViolation violation) {
    if (row.hashMatches(partnership, row.sequence())) {
      return Optional.empty();
    }
    for (long from = 1; from <= all.size() + 1L; from++) {
      if (row.hashMatches(partnership, from)) {
        boolean swapped =
            row(from).map(other -> other.hashMatches(partnership, row.sequence())).orElse(false);
        if (swapped) {
          return Optional.of(asMoved(violation, "it and entry " + from + " were swapped."));
        }
        String cause =
            from < row.sequence()
                ? ": an entry was inserted before it."
                : ": an entry before it was removed.";
        return Optional.of(asMoved(violation, "this entry was written as entry " + from + cause));
      }
    }
    return Optional.empty();
  }

  /** Detects an entry whose bytes belong to another entry. */
  private Optional<IntegrityViolation> findContentOwner(
      AuditEntryRow row, IntegrityViolation violation) {
    return all.stream()
        .filter(other -> other.sequence() != row.sequence())
        .filter(other -> withContentOf(other, row).hashMatches(partnership, other.sequence()))
        .findFirst()
        .map(other -> asMoved(violation, "its bytes are those of entry " + other.sequence() + "."));
  }

  private static AuditEntryRow withContentOf(AuditEntryRow row, AuditEntryRow bytes) {
    return new AuditEntryRow(
        row.subject(),
        row.sequence(),
        row.format(),
        row.previous(),
        row.hash(),
        bytes.content(),
        row.columns());
  }

  private static IntegrityViolation asMoved(IntegrityViolation violation, String message) {
    return new IntegrityViolation(
        IntegrityViolation.Kind.MOVED, violation.where(), violation.sequence(), message);
  }
}
