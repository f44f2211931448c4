package org.candour.persistence;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.referral.ReferralDraftRepository;
import org.candour.application.common.store.referral.ReferralDraftRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** A visitor's draft of a referral with two files, and one with none. */
final class ReferralDraftRows {
  private ReferralDraftRows() {}

  /** Returns the arguments with which each query finds something. */
  static Map<String, List<Object>> fill(Store.Tx tx, PartnershipId partnership) {
    ReferralDraftRepository drafts = tx.repository(ReferralDraftRepository.class);
    ByteString owner = ByteString.utf8("owner");
    Instant later = TestStore.NOW.plusSeconds(60);
    for (String id : List.of("typed", "empty")) {
      drafts.put(partnership, new ReferralDraftRow(id, owner, "", later, 1, owner), TestStore.NOW);
    }
    for (String file : List.of("held", "unwanted")) {
      tx.repository(FileRepository.class).begin(partnership, file, false, TestStore.NOW);
      drafts.hold(partnership, "typed", file, 1);
    }
    drafts.release(partnership, "empty");
    return Map.of(
        "ReferralDraftRepository.lock",
        List.of("typed"),
        "ReferralDraftRepository.of",
        List.of(owner, TestStore.NOW),
        "ReferralDraftRepository.expired",
        List.of(later, 5),
        "ReferralDraftRepository.delete",
        List.of("empty"),
        "ReferralDraftRepository.files",
        List.of("typed"),
        "ReferralDraftRepository.eraseFile",
        List.of("unwanted"),
        "ReferralDraftRepository.used",
        List.of(ReferralDraftRepository.Kind.ANSWERS, "", TestStore.NOW),
        "ReferralDraftRepository.idle",
        List.of(ReferralDraftRepository.Kind.FILES, "", later));
  }
}
