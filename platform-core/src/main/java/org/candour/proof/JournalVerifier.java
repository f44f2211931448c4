package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one journal in order: each entry against the previous one, personal values against their
 * salted hashes, and the chain against the signed leaves. It stops at the first invalid entry,
 * since all later ones depend on it.
 */
final class JournalVerifier {
  private final String partnership;
  private final JournalIdentity journal;
  private final List<StampedLeaf> leaves;
  private final MerkleFrontier tree = new MerkleFrontier();
  private final Map<String, Long> tombstones = new LinkedHashMap<>();
  private final Map<String, Long> presentValues = new HashMap<>();
  private final Set<String> erasedOnRecord = new HashSet<>();
  private final List<IntegrityViolation> violations = new ArrayList<>();
  private final Map<Long, RestoreEntry> restored = new LinkedHashMap<>();
  private ByteString previous = Sha256.START;
  private long sequence;
  private int nextLeaf;
  private long signedUpTo;
  private boolean broken;
  private long erased;

  /**
   * Creates a verifier for one journal.
   *
   * @param leaves its signed leaves, by sequence number; empty if no head covers it yet
   */
  JournalVerifier(String partnership, JournalIdentity journal, List<StampedLeaf> leaves) {
    this.partnership = partnership;
    this.journal = journal;
    this.leaves = leaves;
  }

  /** Verifies the next entry and its personal values. */
  void checkEntry(AuditEntryRow row, List<AuditValueRow> values) {
    if (broken) {
      return;
    }
    sequence++;
    if (row.sequence() != sequence) {
      addViolation(
          IntegrityViolation.Kind.MISSING,
          "is missing; the next one present is entry " + row.sequence() + ".");
      return;
    }
    if (!row.previous().equals(previous)) {
      addViolation(
          IntegrityViolation.Kind.UNLINKED,
          sequence == 1
              ? "does not begin the journal as a first entry does."
              : "does not follow entry "
                  + (sequence - 1)
                  + ": its previous hash does not match that entry.");
      return;
    }
    if (!row.hashMatches(partnership, sequence)) {
      addViolation(IntegrityViolation.Kind.CHANGED, "its content was changed.");
      return;
    }
    row.content().ifPresent(content -> checkContent(row, content, values));
    previous = row.hash();
    tree.add(Merkle.leaf(row.hash()));
    checkSignedLeaves();
  }

  private void checkContent(AuditEntryRow row, ByteString content, List<AuditValueRow> values) {
    ParsedEntry parsedEntry;
    try {
      parsedEntry = ParsedEntry.withoutVerdict(content);
      checkColumns(row, parsedEntry);
    } catch (RuntimeException e) {
      addViolation(IntegrityViolation.Kind.CHANGED, "its content cannot be parsed as an entry.");
      return;
    }
    checkReference(parsedEntry);
    values(parsedEntry.commitments(), values);
    erasedOnRecord.addAll(parsedEntry.erased());
    RestoreEntry.of(parsedEntry).ifPresent(restoreEntry -> restored.put(sequence, restoreEntry));
  }

  private void checkColumns(AuditEntryRow row, ParsedEntry parsedEntry) {
    Map<String, String> expected = parsedEntry.columns();
    row.columns()
        .forEach(
            (name, actual) -> {
              if (!ParsedEntry.columnMatches(actual, expected.getOrDefault(name, ""))) {
                addViolation(
                    IntegrityViolation.Kind.COLUMN,
                    "its column “"
                        + name
                        + "” says “"
                        + actual
                        + "”, its bytes say “"
                        + expected.get(name)
                        + "”.");
              }
            });
  }

  private void checkReference(ParsedEntry parsedEntry) {
    Optional<String> given = parsedEntry.reference();
    if (given.isPresent() && !given.equals(journal.reference())) {
      addViolation(
          IntegrityViolation.Kind.COUNT,
          "it was opened as "
              + given.get()
              + ", and is listed "
              + journal.reference().map(r -> "as " + r).orElse("nowhere")
              + ".");
    }
  }

  private void values(Map<String, String> commitments, List<AuditValueRow> values) {
    Map<String, AuditValueRow> byId = new LinkedHashMap<>();
    values.forEach(value -> byId.put(value.id(), value));
    commitments.forEach((id, commitment) -> checkValue(id, commitment, byId.remove(id)));
    if (!byId.isEmpty()) {
      addViolation(
          IntegrityViolation.Kind.VALUE_STRANGE,
          VerificationText.count(byId.size(), "personal value")
              + " stored with it that it does not refer to.");
    }
  }

  private void checkValue(String id, String commitment, @Nullable AuditValueRow value) {
    if (value == null) {
      addViolation(
          IntegrityViolation.Kind.VALUE_MISSING,
          "a personal value that it commits to is missing, and no erasure is recorded.");
    } else if (value.erased().isPresent()) {
      tombstones.put(id, sequence);
      erased++;
    } else if (value.salt().isPresent() && value.content().isPresent()) {
      presentValues.put(id, sequence);
      String actual = Sha256.commitment(value.salt().get(), value.content().get()).hex();
      if (!actual.equals(commitment)) {
        addViolation(
            IntegrityViolation.Kind.VALUE_CHANGED,
            "a personal value stored with it does not match its hash.");
      }
    } else if (!value.withheld()) {
      addViolation(
          IntegrityViolation.Kind.VALUE_MISSING,
          "a personal value that it commits to is empty, and no erasure is recorded.");
    }
  }

  /** Compares the chain with every signed leaf up to this sequence number. */
  private void checkSignedLeaves() {
    while (nextLeaf < leaves.size() && leaves.get(nextLeaf).leaf().sequence() <= sequence) {
      StampedLeaf signed = leaves.get(nextLeaf++);
      MerkleLeaf leaf = signed.leaf();
      boolean same =
          leaf.sequence() == sequence
              && leaf.hash().equals(previous)
              && leaf.entries().equals(tree.root());
      if (!same) {
        String from =
            signedUpTo + 1 == sequence ? "entry " + sequence : between(signedUpTo + 1, sequence);
        violations.add(
            journal.violation(
                IntegrityViolation.Kind.REWRITTEN,
                signedUpTo + 1,
                "the chain is consistent, but "
                    + signed.describeHead()
                    + " covers a different one: "
                    + from
                    + " was rewritten after it was signed."));
        broken = true;
        return;
      }
      signedUpTo = sequence;
    }
  }

  private static String between(long first, long last) {
    return "one of the entries " + first + " to " + last;
  }

  private void addViolation(IntegrityViolation.Kind kind, String message) {
    violations.add(journal.violation(kind, sequence, message));
    broken = true;
  }

  /** Runs the final checks after the last entry and returns all violations. */
  List<IntegrityViolation> finish() {
    if (!broken) {
      if (nextLeaf < leaves.size()) {
        reportTruncation(leaves.get(leaves.size() - 1));
      }
      checkErasures();
    }
    return violations;
  }

  private void reportTruncation(StampedLeaf last) {
    long gone = last.leaf().sequence() - sequence;
    violations.add(
        journal.violation(
            IntegrityViolation.Kind.CUT,
            sequence + 1,
            (sequence == 0 ? "the journal is empty" : "the journal ends at entry " + sequence)
                + ", and "
                + last.describeHead()
                + " covers "
                + last.leaf().sequence()
                + ": the last "
                + VerificationText.count(gone, "entry")
                + VerificationText.choose(gone, " was", " were")
                + " cut off."));
  }

  private void checkErasures() {
    tombstones.forEach(
        (id, at) -> {
          if (!erasedOnRecord.contains(id)) {
            violations.add(
                journal.violation(
                    IntegrityViolation.Kind.ERASED_UNRECORDED,
                    at,
                    "a personal value stored with it was erased, and no entry records by"
                        + " whom and why."));
          }
        });
    erasedOnRecord.stream()
        .filter(presentValues::containsKey)
        .sorted()
        .forEach(
            id ->
                violations.add(
                    journal.violation(
                        IntegrityViolation.Kind.NOT_ERASED,
                        presentValues.getOrDefault(id, 0L),
                        "a personal value that was erased is still stored with it.")));
  }

  /** Returns the database restores recorded in the journal that the service signed at the time. */
  List<RestoreEntry> restored() {
    return restored.entrySet().stream()
        .filter(
            restore -> !broken && restore.getValue().isSignedAfterRestore(restore.getKey(), leaves))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the number of entries read, up to the first invalid one. */
  long entries() {
    return sequence;
  }

  /** Returns the number of valid entries not yet covered by a signed tree head. */
  long unsigned() {
    return broken ? 0 : sequence - signedUpTo;
  }

  /** Returns the number of erased personal values. */
  long erased() {
    return erased;
  }

  /** Returns the number of personal values that match their salted hashes. */
  long values() {
    return presentValues.size();
  }
}
