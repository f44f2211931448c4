package org.candour.application.records.audittrail;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.journal.RecoveryLog;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.VerificationKey;

/**
 * Stores the append-only signed tree heads of a partnership's audit trail, with their leaves. Reads
 * only the hashes of the underlying journal rows.
 */
public interface TreeHeadRepository {
  /** Returns every key that has signed a tree head of this partnership, by id. */
  List<VerificationKey> keys(PartnershipId partnership);

  /** Adds a key if it is not already stored. Returns true if it was new. */
  boolean addKey(PartnershipId partnership, VerificationKey key, Instant at);

  Optional<SignedTreeHead> newest(PartnershipId partnership);

  /** Returns the tree heads after this counter, in order. */
  List<SignedTreeHead> after(PartnershipId partnership, long counter, int maximum);

  /** Returns the leaves as of the latest tree head. */
  List<MerkleLeaf> leaves(PartnershipId partnership);

  /**
   * Appends a tree head with its new or changed leaves. Its key must already be stored.
   *
   * @throws WriteConflictException if a tree head with this counter exists
   */
  void append(PartnershipId partnership, SignedTreeHead head, List<MerkleLeaf> changedLeaves);

  /** The tip of a journal: its last sequence number and hash. */
  record End(String subject, long sequence, ByteString hash) {}

  /** Returns the tip of each journal, ordered by subject. */
  List<End> ends(PartnershipId partnership);

  /** An entry reduced to its link in the hash chain. */
  record Link(long sequence, ByteString previous, ByteString hash) {}

  /**
   * Returns the chain links of the given journals, in sequence order. Unknown journals yield none.
   */
  Map<String, List<Link>> links(PartnershipId partnership, List<String> subjects);

  /** Takes the place of the subject for a public referral in the list of {@link #erased} values. */
  String PUBLIC_REFERRAL = RecoveryLog.PUBLIC_REFERRAL;

  /**
   * Lists the erased personal values, each as its subject and id separated by a space. The
   * partnership's own journal also gives its erased public referrals.
   *
   * @param subjects the journals to search; empty for all
   */
  List<String> erased(PartnershipId partnership, List<String> subjects);
}
