package org.candour.proof;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * A consistent snapshot of one partnership's audit trail. It is read in parts, so memory use does
 * not grow with the number of entries.
 */
public interface AuditTrailSnapshot {
  /** Returns the partnership id, as hashed. */
  String partnership();

  /** Returns every public key that has signed its heads. */
  List<VerificationKey> keys();

  /** Returns the heads after a counter, in order, up to a limit. */
  List<SignedTreeHead> heads(long after, int maximum);

  /** Returns the leaves added by the heads in this inclusive counter range, ordered by counter. */
  List<StampedLeaf> leaves(long from, long to);

  /** A published text with its stored hash. */
  record Text(MerkleLeaf leaf, ByteString content) {}

  /** Returns the published frameworks and calendars. */
  List<Text> texts();

  /** A whole journal, or its next slice. */
  record Part(
      JournalIdentity journal,
      List<StampedLeaf> leaves,
      List<AuditEntryRow> rows,
      List<AuditValueRow> values) {}

  /** Returns the next parts, ordered by journal id and sequence number; empty at the end. */
  List<Part> next();

  /** Returns all entries of one journal. */
  List<AuditEntryRow> allEntries(String subject);

  /** Returns the last case reference number issued in each year. */
  Map<Integer, Long> lastNumbers();

  /** Returns the reference numbers of a year that restores skipped. */
  LongPredicate skippedNumbers(int year);

  /**
   * Returns the references of the cases. Matters are left out, as each type has its own numbers.
   */
  Set<String> references();

  /**
   * Returns the appointments from the projection, which determines permissions, and from the
   * journal, as text by id.
   */
  Appointed appointed();

  /**
   * The appointments according to the projection and to the journal.
   *
   * @param journal empty if the partnership has no journal yet
   */
  record Appointed(Map<String, String> listed, Optional<Map<String, String>> journal) {}
}
