package org.candour.proof;

import java.util.Optional;

/**
 * Identifies one journal of a partnership.
 *
 * @param id its subject id
 * @param kind the kind of subject: a case, a body or the partnership itself
 * @param reference the case reference, for a case
 * @param body the body's id in the framework, for a body
 */
public record JournalIdentity(
    String id, String kind, Optional<String> reference, Optional<String> body) {
  static final String CASE = "case";

  /** The kind of the partnership's own journal. */
  static final String PARTNERSHIP = "partnership";

  /** The kind of a partnership's chain of refusals. */
  static final String REFUSALS = "refusals";

  /** Returns the journal's name for reports. */
  String displayName() {
    return reference
        .map(r -> "Case " + r)
        .or(() -> body.map(b -> "The journal of the body “" + b + "”"))
        .orElseGet(this::genericName);
  }

  private String genericName() {
    return switch (kind) {
      case PARTNERSHIP -> "The journal of the partnership itself";
      case REFUSALS -> "The chain of refusals";
      default -> "The journal of the " + kind + " " + id;
    };
  }

  /** Returns an entry's name for reports. */
  String entryName(long sequence) {
    return displayName() + ", entry " + sequence;
  }

  IntegrityViolation violation(IntegrityViolation.Kind kind, long sequence, String message) {
    return new IntegrityViolation(kind, entryName(sequence), sequence, message);
  }
}
