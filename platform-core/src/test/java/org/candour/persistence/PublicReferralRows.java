package org.candour.persistence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** A waiting public referral, an accepted one, and one with a file that was erased. */
final class PublicReferralRows {
  private PublicReferralRows() {}

  /** Returns the arguments with which each query finds one of them. */
  static Map<String, List<Object>> fill(Store.Tx tx, PartnershipId partnership, String caseId) {
    PublicReferralRepository referrals = tx.repository(PublicReferralRepository.class);
    tx.repository(FileRepository.class).begin(partnership, "referred", false, TestStore.NOW);
    var file = new AttachedFile("referred", "text/plain", 1, "00", Optional.empty());
    add(referrals, partnership, "R-1", List.of(new ReferralFile(file, "Note.txt", "00")));
    referrals.redact(partnership, "R-1", ByteString.utf8("{}"), "", false);
    referrals.erase(partnership, "R-1");
    add(referrals, partnership, "R-2", List.of());
    add(referrals, partnership, "R-3", List.of());
    referrals.accept(
        partnership,
        "R-3",
        new PublicReferralRow.Decided(TestStore.SAM, TestStore.NOW, Optional.of(caseId)));

    tx.repository(DisclosureRepository.class)
        .add(partnership, new DisclosureRepository.Task("body", 1, "R-2", "panel", ""));
    ReferralAccessRepository access = tx.repository(ReferralAccessRepository.class);
    access.addMatches(partnership, caseId, List.of("R-2"));
    access.setConflict(partnership, "R-2", TestStore.SAM, false);
    access.setConflict(partnership, "R-2", TestStore.SAM, true);
    Map<String, List<Object>> questions =
        new HashMap<>(
            Map.of(
                "ReferralAccessRepository.exclusions",
                List.of(PublicReferralRow.State.WAITING),
                "ReferralAccessRepository.oldestWaiting",
                List.of(5),
                "ReferralAccessRepository.ownConflicts",
                List.of(),
                "ReferralAccessRepository.unmatched",
                List.of(),
                "ReferralAccessRepository.casesWithExclusions",
                List.of(),
                "PublicReferralRepository.find",
                List.of("R-2"),
                "PublicReferralRepository.content",
                List.of("R-2"),
                "PublicReferralRepository.email",
                List.of("R-2"),
                "PublicReferralRepository.withFingerprint",
                List.of(ByteString.utf8("R-2")),
                "PublicReferralRepository.inState",
                List.of(PublicReferralRow.State.WAITING)));
    questions.put("PublicReferralRepository.ofCase", List.of(caseId));
    return questions;
  }

  private static void add(
      PublicReferralRepository referrals,
      PartnershipId partnership,
      String reference,
      List<ReferralFile> files) {
    referrals.add(
        partnership,
        new PublicReferralRow(
            reference,
            "rapid",
            1,
            TestStore.NOW,
            PublicReferralRow.State.WAITING,
            false,
            Optional.empty()),
        new PublicReferralRepository.Content(ByteString.utf8("{}"), files, ""),
        ByteString.utf8(reference),
        Optional.of("jo@example.org"));
  }
}
