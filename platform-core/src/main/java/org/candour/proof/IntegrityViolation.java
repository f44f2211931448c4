package org.candour.proof;

/**
 * An integrity violation found during verification.
 *
 * @param where a description of the case, body, text or head
 * @param sequence the entry's sequence number; 0 if it concerns no entry
 * @param message the problem, as a sentence
 */
public record IntegrityViolation(Kind kind, String where, long sequence, String message) {

  /** The kind of violation. */
  public enum Kind {
    /** An entry's bytes have changed. */
    CHANGED,
    /** A column disagrees with the entry's bytes. */
    COLUMN,
    /** A sequence number has no entry. */
    MISSING,
    /** An entry has a different sequence number from the one it was written with. */
    MOVED,
    /** An entry does not link to the previous one. */
    UNLINKED,
    /** Entries covered by a signed tree head are missing from the end. */
    CUT,
    /** The chain is consistent but differs from the one that was signed. */
    REWRITTEN,
    /** A personal value is missing without being marked as erased. */
    VALUE_MISSING,
    /** A personal value does not match its salted hash. */
    VALUE_CHANGED,
    /** A personal value belongs to no entry. */
    VALUE_STRANGE,
    /** A value was erased, but no entry records who erased it and why. */
    ERASED_UNRECORDED,
    /** A value recorded as erased is still present. */
    NOT_ERASED,
    /** A published framework or calendar is missing or has changed. */
    TEXT,
    /** A signed tree head is missing, changed or inconsistent with the audit trail. */
    HEAD,
    /** A head is not signed by a known key. */
    SIGNATURE,
    /** The external copy of the heads disagrees with the database. */
    OUTSIDE,
    /** The case list or its reference numbers do not match the journals. */
    COUNT,
    /** The appointments projection, which determines permissions, does not match the journal. */
    APPOINTED,
    /** An attachment or a file in an export is missing, changed or unreadable. */
    FILE
  }

  /** Formats the location and problem as one line. */
  public String line() {
    return where + ": " + message;
  }
}
