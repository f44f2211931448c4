package org.candour.application.common.store.referral;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Stores unsent referrals, and which files they hold. An empty person stands for all visitors. */
public interface ReferralDraftRepository {
  /** The bytes that one draft or one file counts for. */
  record Use(String id, long bytes) {}

  /** What takes up room. */
  enum Kind {
    ANSWERS,
    FILES
  }

  /** Stores a draft, and keeps its files for as long. */
  void put(PartnershipId partnership, ReferralDraftRow row, Instant now);

  /** Finds a draft, even an expired one, and locks it until the transaction ends. */
  Optional<ReferralDraftRow> lock(PartnershipId partnership, String id);

  /** Returns the drafts that an owner used last, newest first. */
  List<ReferralDraftRow> of(PartnershipId partnership, ByteString owner, Instant now);

  List<String> expired(PartnershipId partnership, Instant now, int maximum);

  /** Deletes a draft. Erase its files first. */
  boolean delete(PartnershipId partnership, String id);

  void hold(PartnershipId partnership, String draft, String file, long length);

  List<String> files(PartnershipId partnership, String draft);

  /** Lets go of a draft's files, which now belong to a referral or a case. */
  void release(PartnershipId partnership, String draft);

  /** Destroys the key of a held file. Returns false if no draft holds it. */
  boolean eraseFile(PartnershipId partnership, String file);

  /** Returns the bytes taken by a person's drafts that were used since an instant. */
  long used(PartnershipId partnership, Kind kind, String person, Instant since);

  /** Returns what a person has not used since an instant, longest unused first. */
  List<Use> idle(PartnershipId partnership, Kind kind, String person, Instant since);
}
